package bandera;

import bandera.internal.Engine;
import bandera.internal.evaluation.ValueType;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Evaluates the flags of one environment in memory. It is thread-safe; create one for the whole program.
 *
 * <p>An evaluation makes no network call and never throws: without a value, it returns the caller's default. If its
 * context is omitted or has no targeting key, the context of the {@linkplain RequestScope request} fills the gaps.
 */
public class BanderaClient implements AutoCloseable {
    /** The version of this SDK. */
    public static final String VERSION = "0.5.0";

    private final Engine engine;

    /** Creates a client around an engine. Applications use {@link #builder()}. */
    protected BanderaClient(Engine engine) {
        this.engine = engine;
    }

    /** Returns a builder without settings. */
    public static ClientBuilder builder() {
        return new ClientBuilder();
    }

    /** Creates a client with the settings of {@link ClientBuilder#fromEnvironment()}. */
    public static BanderaClient fromEnvironment() {
        return builder().fromEnvironment().build();
    }

    /** Returns the value of a Boolean flag, or false if it has none. */
    public boolean isEnabled(String key, EvaluationContext context) {
        return booleanValue(key, context, false);
    }

    /** Returns the value of a Boolean flag for the current request, or false if it has none. */
    public boolean isEnabled(String key) {
        return booleanValue(key, null, false);
    }

    /** Returns the value of a Boolean flag. */
    public boolean booleanValue(String key, EvaluationContext context, boolean defaultValue) {
        Boolean value = engine.value(key, context, ValueType.BOOLEAN, null);
        return value == null ? defaultValue : value;
    }

    /** Returns the value of a Boolean flag for the current request. */
    public boolean booleanValue(String key, boolean defaultValue) {
        return booleanValue(key, null, defaultValue);
    }

    /** Returns the value of a string flag. */
    public String stringValue(String key, EvaluationContext context, String defaultValue) {
        return engine.value(key, context, ValueType.STRING, defaultValue);
    }

    /** Returns the value of a string flag for the current request. */
    public String stringValue(String key, String defaultValue) {
        return stringValue(key, null, defaultValue);
    }

    /** Returns the value of a flag with whole numbers. */
    public long longValue(String key, EvaluationContext context, long defaultValue) {
        Long value = engine.value(key, context, ValueType.LONG, null);
        return value == null ? defaultValue : value;
    }

    /** Returns the value of a flag with whole numbers for the current request. */
    public long longValue(String key, long defaultValue) {
        return longValue(key, null, defaultValue);
    }

    /** Returns the value of a number flag. */
    public double doubleValue(String key, EvaluationContext context, double defaultValue) {
        Double value = engine.value(key, context, ValueType.DOUBLE, null);
        return value == null ? defaultValue : value;
    }

    /** Returns the value of a number flag for the current request. */
    public double doubleValue(String key, double defaultValue) {
        return doubleValue(key, null, defaultValue);
    }

    /** Returns the value of a JSON flag, as an unmodifiable {@code Map} or {@code List}. */
    public Object objectValue(String key, EvaluationContext context, Object defaultValue) {
        return engine.value(key, context, ValueType.OBJECT, defaultValue);
    }

    /** Returns the value of a JSON flag, or null. Without this form, the context would pass as a default. */
    public Object objectValue(String key, EvaluationContext context) {
        return objectValue(key, context, null);
    }

    /** Returns the value of a JSON flag for the current request. */
    public Object objectValue(String key, Object defaultValue) {
        return objectValue(key, null, defaultValue);
    }

    /** Returns the value of a declared flag. */
    public <T> T value(Flag<T> flag, EvaluationContext context) {
        return engine.value(flag.key(), context, flag.type(), flag.defaultValue());
    }

    /** Returns the value of a declared flag for the current request. */
    public <T> T value(Flag<T> flag) {
        return value(flag, null);
    }

    /** Evaluates a Boolean flag, with the variant and the reason. */
    public Details<Boolean> booleanDetails(String key, EvaluationContext context, boolean defaultValue) {
        return engine.details(key, context, ValueType.BOOLEAN, defaultValue);
    }

    /** Evaluates a string flag, with the variant and the reason. */
    public Details<String> stringDetails(String key, EvaluationContext context, String defaultValue) {
        return engine.details(key, context, ValueType.STRING, defaultValue);
    }

    /** Evaluates a flag with whole numbers, with the variant and the reason. */
    public Details<Long> longDetails(String key, EvaluationContext context, long defaultValue) {
        return engine.details(key, context, ValueType.LONG, defaultValue);
    }

    /** Evaluates a number flag, with the variant and the reason. */
    public Details<Double> doubleDetails(String key, EvaluationContext context, double defaultValue) {
        return engine.details(key, context, ValueType.DOUBLE, defaultValue);
    }

    /** Evaluates a JSON flag, with the variant and the reason. */
    public Details<Object> objectDetails(String key, EvaluationContext context, Object defaultValue) {
        return engine.details(key, context, ValueType.OBJECT, defaultValue);
    }

    /** Evaluates a flag of any type, with the variant and the reason. */
    public Details<Object> details(String key, EvaluationContext context, Object defaultValue) {
        return engine.details(key, context, ValueType.ANY, defaultValue);
    }

    /** Evaluates a declared flag, with the variant and the reason. */
    public <T> Details<T> details(Flag<T> flag, EvaluationContext context) {
        return engine.details(flag.key(), context, flag.type(), flag.defaultValue());
    }

    /** Evaluates a declared flag for the current request, with the variant and the reason. */
    public <T> Details<T> details(Flag<T> flag) {
        return details(flag, null);
    }

    /** Evaluates all client-side flags except drafts, for a web page. The evaluations are not counted. */
    public AllValues allValues(EvaluationContext context) {
        return engine.allValues(context);
    }

    /** Evaluates all client-side flags for the current request. */
    public AllValues allValues() {
        return allValues(null);
    }

    /** Counts an event without waiting. An invalid event counts in {@link Status#dropped()}. */
    public void track(Event event, EvaluationContext context) {
        engine.track(event == null ? Event.of("") : event, context);
    }

    /** Counts an event for the current request. */
    public void track(Event event) {
        track(event, null);
    }

    /** Begins to measure a request. A middleware binds the result to the request's threads, and ends it. */
    public RequestScope beginRequest(EvaluationContext context) {
        return engine.beginRequest(context);
    }

    /**
     * Waits until the client is live, and returns its state. The wait ends early if all nodes are cut off or reject
     * the client.
     *
     * @throws BanderaException if the client has no flags by then. It keeps trying.
     */
    public State waitUntilReady(Duration timeout) {
        return engine.waitUntilReady(timeout);
    }

    /** Calls {@link #waitUntilReady(Duration)} with five seconds. */
    public State waitUntilReady() {
        return waitUntilReady(Duration.ofSeconds(5));
    }

    /**
     * Waits until evaluations include a revision, such as the one that a write has returned.
     *
     * @throws BanderaException after the timeout
     */
    public void waitForRevision(long revision, Duration timeout) {
        engine.waitForRevision(revision, timeout);
    }

    /**
     * Reports all counts and events now, and waits until the cluster has committed them.
     *
     * @throws BanderaException if that fails. The client keeps trying.
     */
    public void flush(Duration timeout) {
        engine.flush(timeout);
    }

    /** Calls {@link #flush(Duration)} with ten seconds. */
    public void flush() {
        flush(Duration.ofSeconds(10));
    }

    /** Returns the current status. */
    public Status getStatus() {
        return engine.status();
    }

    /**
     * Adds a listener, which first gets the current state and errors. It runs on a background thread, one call at a
     * time. If it falls 1,024 notifications behind, it gets the current state and one change without flags instead.
     */
    public Subscription subscribe(Consumer<Notification> listener) {
        return engine.store().subscribe(Objects.requireNonNull(listener));
    }

    /**
     * Sends the last report, saves the last-known-good file and disconnects. It waits at most a second for the
     * cluster. Later evaluations use the last flags, with {@link Reason#STALE}.
     */
    @Override
    public void close() {
        engine.close();
    }
}
