package bandera.internal;

import bandera.EvaluationContext;
import bandera.Event;
import bandera.RequestScope;
import bandera.internal.usage.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The flags that one request has read from one client. */
final class Request implements RequestScope {
    // Further reads count as evaluations outside a request.
    private static final int READS_MAX = 1_000;

    private final EvaluationContext context;
    private final ThreadLocal<Request> bound;
    private final BiConsumer<Event, Reading> tracker;
    private final long start = System.nanoTime();
    private final List<Reading> reads = new ArrayList<>();
    private final List<Reading> mismatches = new ArrayList<>();
    private boolean reported;
    private boolean ended;

    Request(EvaluationContext context, ThreadLocal<Request> bound, BiConsumer<Event, Reading> tracker) {
        this.context = context;
        this.bound = bound;
        this.tracker = tracker;
    }

    @Override
    public EvaluationContext getContext() {
        return context;
    }

    @Override
    public Binding bind() {
        Request previous = bound.get();
        bound.set(this);
        return () -> bound.set(previous);
    }

    @Override
    public synchronized void report(boolean failed) {
        if (reported) {
            return;
        }
        reported = true;
        Duration latency = Duration.ofNanos(System.nanoTime() - start);
        for (Reading read : reads) {
            tracker.accept(Event.latency(read.flag().key(), latency).withVariant(read.variant()), read);
            if (failed) {
                tracker.accept(Event.error(read.flag().key()).withVariant(read.variant()), read);
            }
        }
    }

    @Override
    public synchronized void end(boolean failed) {
        report(failed);
        reads.clear();
        mismatches.clear();
        ended = true;
    }

    /** Returns whether a read is new, and so must be counted. */
    synchronized boolean note(Reading read) {
        return addTo(reads, read);
    }

    /** Returns whether a read with the wrong type is new. An earlier read can have had the right type. */
    synchronized boolean noteMismatch(Reading read) {
        return addTo(mismatches, read);
    }

    private boolean addTo(List<Reading> known, Reading read) {
        for (Reading old : known) {
            // A phase can begin or end during the request, so only two units can differ.
            if (isOf(old, read.flag().key(), read.context()) && old.variant().equals(read.variant())
                    && (old.unit() == null || read.unit() == null || old.unit().equals(read.unit()))) {
                return false;
            }
        }
        if (!ended && known.size() < READS_MAX) {
            known.add(read);
        }
        return true;
    }

    /** Returns the variant that the request has last read for a user, or an empty one. */
    synchronized String variant(String key, EvaluationContext user) {
        String variant = "";
        for (Reading read : reads) {
            variant = isOf(read, key, user) ? read.variant() : variant;
        }
        return variant;
    }

    private static boolean isOf(Reading read, String key, EvaluationContext user) {
        EvaluationContext own = read.context();
        return read.flag().key().equals(key) && own.getTargetingKey().equals(user.getTargetingKey())
                && own.getCompany().equals(user.getCompany()) && own.getPlan().equals(user.getPlan())
                && own.getRole().equals(user.getRole()) && own.getRegion().equals(user.getRegion());
    }
}
