package bandera.internal.usage;

import bandera.ErrorCode;
import bandera.EvaluationContext;
import bandera.Event;
import bandera.internal.base.Text;
import bandera.internal.evaluation.CompiledFlag;
import bandera.internal.evaluation.Evaluation;
import bandera.internal.evaluation.Ruleset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/** Counts evaluations and events. It has a buffer for each processor, so that threads seldom share a lock. */
public final class Recorder {
    private static final int SHARDS = Integer.highestOneBit(Math.min(Runtime.getRuntime().availableProcessors(), 16));
    // Each error code can need another row for "(others)", and a report has at most 200.
    private static final int NAMED_FAILURES_MAX = 192;
    private static final double VALUE_MAX = 1e12;
    private static final String ELIGIBLE_ERROR = "$eligible_error";

    final Losses losses = new Losses();
    final RawEvents raw = new RawEvents();

    private final LongSupplier clock;
    private final String application;
    private final Shard[] shards = new Shard[SHARDS];
    private final Map<Map.Entry<String, ErrorCode>, Long> failures = new HashMap<>();
    // Only a response says whether the environment keeps events, so an event can need an empty report.
    private final AtomicBoolean asksAboutEvents = new AtomicBoolean();

    /** Creates an empty recorder. */
    public Recorder(LongSupplier clock, String application) {
        this.clock = clock;
        this.application = Text.name(application);
        Arrays.setAll(shards, i -> new Shard());
    }

    /** Returns the number of evaluations, events and users that were not counted. */
    public long dropped() {
        return losses.total();
    }

    /** Counts an evaluation of a flag that exists. */
    public void count(Evaluation evaluation) {
        Labels labels = Labels.of(evaluation.flag().key(), evaluation.variant(), evaluation.context());
        count(labels, evaluation.context(), Counter.EVALUATION, 0);
        Evaluation.Exposure exposure = evaluation.exposure();
        if (exposure != null) {
            observe(Observation.of(evaluation, exposure, labels), evaluation.now(), 0);
        }
        if (raw.isCollecting()) {
            boolean exposed = exposure != null && !exposure.isBypass();
            raw.addEvaluation(evaluation, labels, exposed ? evaluation.flag().phase().id() : 0);
        }
    }

    /** Counts a failed evaluation. The key has been cut by {@link Text#name}. */
    public void countFailure(String key, ErrorCode code) {
        synchronized (failures) {
            boolean named = failures.size() < NAMED_FAILURES_MAX || failures.containsKey(Map.entry(key, code));
            failures.merge(Map.entry(named ? key : Labels.OTHERS, code), 1L, Long::sum);
        }
    }

    /** Counts an event, with the reading of its flag. The ruleset can be null. */
    public void track(Event event, Reading reading, Ruleset ruleset) {
        Counter counter = Counter.of(event.name());
        if (!isValid(event, counter)) {
            losses.add(1);
            return;
        } else if (counter == Counter.EVALUATION || ELIGIBLE_ERROR.equals(event.name())
                || counter != null && reading.flag() == null) {
            return;
        }
        long now = clock.getAsLong();
        double value = counter == null || counter.sumName != null ? event.value() : 0;
        long thousandths = (long) Math.signum(value) * Math.round(Math.abs(value) * 1_000);
        String variant = event.flag().isEmpty() ? "" : Text.or(event.variant(), reading.variant());
        Labels labels = Labels.of(event.flag(), variant, reading.context());
        if (counter == null) {
            trackCustom(event, reading.context(), ruleset == null ? Ruleset.EMPTY : ruleset, now, thousandths);
        } else {
            count(labels, reading.context(), counter, thousandths);
            outcome(reading.flag(), reading.unit(), event.name(), now, thousandths);
            if (counter == Counter.ERROR && reading.exposed()) {
                outcome(reading.flag(), reading.unit(), ELIGIBLE_ERROR, now, 0);
            }
        }
        if (raw.isCollecting()) {
            raw.addEvent(event, reading, labels, now, thousandths);
        }
    }

    boolean isUrgent(boolean delivering) {
        return Arrays.stream(shards).anyMatch(shard -> shard.isUrgent(delivering));
    }

    /** Moves all counts into an outbox. Evaluations wait only for the exchange of a reference. */
    synchronized void collect(Outbox outbox) {
        List<Buffer> buffers = Arrays.stream(shards).map(Shard::take).filter(Objects::nonNull).toList();
        long start = buffers.stream().mapToLong(buffer -> buffer.start).min().orElseGet(clock);
        ReportWriter writer = new ReportWriter(outbox, application, start);
        buffers.forEach(buffer -> buffer.writeTo(writer));
        if (writer.hasRoom()) {
            Map<Map.Entry<String, ErrorCode>, Long> taken;
            synchronized (failures) {
                taken = new HashMap<>(failures);
                failures.clear();
            }
            taken.forEach((key, count) ->
                    writer.add("failures", Map.of("flag", key.getKey(), "code", key.getValue(), "count", count), 0));
        }
        losses.writeTo(writer);
        writer.finish(asksAboutEvents.getAndSet(false) && outbox.first() == null);
    }

    synchronized void collectRaw() {
        if (raw.isWanted()) {
            ReportWriter writer = new ReportWriter(raw.outbox, application, clock.getAsLong());
            raw.writeTo(writer);
            writer.finish(false);
        }
    }

    private static boolean isValid(Event event, Counter counter) {
        if (counter == null || counter == Counter.EVALUATION) {
            return !event.name().isEmpty() && Math.abs(event.value()) <= VALUE_MAX;
        }
        return !event.flag().isEmpty()
                && (counter.sumName == null || event.value() >= 0 && event.value() <= counter.valueMax);
    }

    private void trackCustom(Event event, EvaluationContext context, Ruleset ruleset, long now, long thousandths) {
        for (CompiledFlag flag : ruleset.measured()) {
            if (Text.or(event.flag(), flag.key()).equals(flag.key()) && flag.phase().events().contains(event.name())) {
                outcome(flag, new Evaluation(ruleset, context, clock).unit(flag), event.name(), now, thousandths);
            }
        }
        if (!raw.isWanted()) {
            asksAboutEvents.set(true);
        }
    }

    private void outcome(CompiledFlag flag, String unit, String event, long now, long thousandths) {
        if (unit != null && flag.phase().events().contains(event)) {
            observe(Observation.outcome(flag, unit, event, now, thousandths), now, thousandths);
        }
    }

    private void count(Labels labels, EvaluationContext context, Counter counter, long thousandths) {
        Shard shard = lockShard();
        try {
            shard.buffer().count(labels, context.getTargetingKey(), counter, thousandths);
        } finally {
            shard.lock.unlock();
        }
    }

    private void observe(Observation observation, long now, long thousandths) {
        Shard shard = lockShard();
        try {
            shard.buffer().observe(observation, now, thousandths);
        } finally {
            shard.lock.unlock();
        }
    }

    private Shard lockShard() {
        int own = Thread.currentThread().hashCode() & (SHARDS - 1);
        for (int i = 0; i < SHARDS; i++) {
            if (shards[own ^ i].lock.tryLock()) {
                return shards[own ^ i];
            }
        }
        shards[own].lock.lock();
        return shards[own];
    }

    private final class Shard {
        private final ReentrantLock lock = new ReentrantLock();
        private Buffer buffer;

        Buffer buffer() {
            if (buffer == null) {
                buffer = new Buffer(clock.getAsLong(), losses);
            }
            return buffer;
        }

        boolean isUrgent(boolean delivering) {
            lock.lock();
            try {
                return buffer != null && buffer.isUrgent(delivering);
            } finally {
                lock.unlock();
            }
        }

        Buffer take() {
            lock.lock();
            Buffer taken = buffer;
            buffer = null;
            lock.unlock();
            return taken;
        }
    }
}
