package bandera.testing;

import bandera.BanderaClient;
import bandera.Details;
import bandera.EvaluationContext;
import bandera.Event;
import bandera.Flag;
import bandera.State;
import bandera.internal.Engine;
import bandera.internal.evaluation.Update;
import bandera.internal.files.FlagFile;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A client for tests, whose flags the test sets. It evaluates them like any other client, records its calls, and
 * needs neither a cluster nor {@code close}. An invalid value or definition throws {@link IllegalArgumentException}.
 */
public final class InMemoryClient extends BanderaClient {
    private final Engine engine;
    private final Records records;
    private State state;

    /** A recorded call of a getter. */
    public record Evaluation(EvaluationContext context, Details<Object> details) {
    }

    /** A recorded call of {@code track}, or an event that a request has reported. */
    public record TrackedEvent(EvaluationContext context, Event event) {
    }

    /** Creates a live client without flags. */
    public InMemoryClient() {
        this(new Records());
    }

    private InMemoryClient(Records records) {
        this(Engine.offline(records), records);
    }

    private InMemoryClient(Engine engine, Records records) {
        super(engine);
        this.engine = engine;
        this.records = records;
        setState(State.LIVE);
    }

    /** Gives all users a value: a Boolean, a string, a number, or a list, map or record of them. */
    public InMemoryClient set(String key, Object value) {
        return put(Definitions.constant(key, value));
    }

    /** Gives all users a value of a typed flag. */
    public <T> InMemoryClient set(Flag<T> flag, T value) {
        return set(flag.key(), value);
    }

    /**
     * Gives a value to the users who have all fields and attributes of {@code match}. The latest call wins. Other users
     * keep their value; for a new flag, that is false, 0 or empty. Among the attributes, a list means any of its
     * elements, and a map all its members.
     */
    public synchronized InMemoryClient setFor(String key, EvaluationContext match, Object value) {
        Map<String, Object> flag = engine.store().source(key);
        return put(Definitions.withRule(flag != null ? flag : Definitions.zeroLike(key, value), match, value));
    }

    /** Gives a value of a typed flag to the users who match. If the flag is new, other users get its default. */
    public synchronized <T> InMemoryClient setFor(Flag<T> flag, EvaluationContext match, T value) {
        if (engine.store().source(flag.key()) == null) {
            set(flag, flag.defaultValue());
        }
        return setFor(flag.key(), match, value);
    }

    /** Adds the flags and segments of a JSON text in the format of a flag file, for rules and percentages. */
    public InMemoryClient define(String json) {
        Update update = FlagFile.parse(json, "");
        update.checkPrograms();
        update.setSnapshot(false);
        return apply(update);
    }

    /** Makes the evaluations of a flag fail with {@code FLAG_NOT_FOUND}. */
    public InMemoryClient remove(String key) {
        Update update = new Update();
        update.removeFlag(key);
        return apply(update);
    }

    /** Simulates a client without flags, with its last-known-good file, or without a node. */
    public synchronized InMemoryClient setState(State state) {
        this.state = Objects.requireNonNull(state, "state");
        return apply(new Update());
    }

    /** Fixes the time that the dates of flags are compared with. */
    public InMemoryClient setTime(Instant now) {
        engine.clock().fix(now.toEpochMilli());
        return this;
    }

    /** Returns the evaluations so far, the oldest first. */
    public List<Evaluation> getEvaluations() {
        return List.copyOf(records.evaluations);
    }

    /** Returns the events so far, the oldest first. */
    public List<TrackedEvent> getEvents() {
        return List.copyOf(records.events);
    }

    /** Discards the evaluations and events so far. */
    public void clearRecords() {
        records.evaluations.clear();
        records.events.clear();
    }

    private InMemoryClient put(Map<String, Object> flag) {
        Update update = new Update();
        update.putFlag(flag);
        return apply(update);
    }

    private synchronized InMemoryClient apply(Update update) {
        engine.store().simulate(update, state);
        return this;
    }

    private static final class Records implements Engine.Observer {
        private final Queue<Evaluation> evaluations = new ConcurrentLinkedQueue<>();
        private final Queue<TrackedEvent> events = new ConcurrentLinkedQueue<>();

        @Override
        public void evaluated(EvaluationContext context, Details<Object> details) {
            evaluations.add(new Evaluation(context, details));
        }

        @Override
        public void tracked(EvaluationContext context, Event event) {
            events.add(new TrackedEvent(context, event));
        }
    }
}
