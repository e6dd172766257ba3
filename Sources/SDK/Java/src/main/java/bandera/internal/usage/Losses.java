package bandera.internal.usage;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Dropped events that the cluster has not been told of. It is thread-safe. */
final class Losses {
    private static final int PHASES_MAX = 4_096;

    private final AtomicLong total = new AtomicLong();
    private final AtomicLong untold = new AtomicLong();
    private final Map<Map.Entry<String, Long>, Long> byPhase = new ConcurrentHashMap<>();

    /** Returns the number of events that were ever dropped. */
    long total() {
        return total.get();
    }

    /** Counts events that a node has dropped. */
    void addRejected(long count) {
        total.addAndGet(count);
    }

    void add(long count) {
        total.addAndGet(count);
        untold.addAndGet(count);
    }

    void add(Observation observation, long count) {
        add(count);
        if (byPhase.size() < PHASES_MAX) {
            byPhase.merge(Map.entry(observation.labels().flag(), observation.phase()), count, Long::sum);
        }
    }

    void writeTo(ReportWriter writer) {
        for (Map.Entry<String, Long> phase : byPhase.keySet()) {
            if (writer.hasRoom()) {
                writer.add("observations", Map.of("flag", phase.getKey(), "phase", phase.getValue(),
                        "dropped", Math.min(byPhase.remove(phase), Total.COUNT_MAX)), 0);
            }
        }
        if (writer.hasRoom()) {
            writer.set("dropped", untold.getAndSet(0));
        }
    }
}
