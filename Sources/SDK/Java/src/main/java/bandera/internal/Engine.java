package bandera.internal;

import bandera.AllValues;
import bandera.BanderaException;
import bandera.Details;
import bandera.ErrorCode;
import bandera.EvaluationContext;
import bandera.Event;
import bandera.Reason;
import bandera.RequestScope;
import bandera.State;
import bandera.Status;
import bandera.internal.base.Log;
import bandera.internal.base.Tasks;
import bandera.internal.base.Text;
import bandera.internal.base.Time;
import bandera.internal.evaluation.Evaluation;
import bandera.internal.evaluation.Failure;
import bandera.internal.evaluation.Ruleset;
import bandera.internal.evaluation.ValueType;
import bandera.internal.files.FlagFile;
import bandera.internal.state.ClusterClock;
import bandera.internal.state.Store;
import bandera.internal.state.View;
import bandera.internal.transport.Settings;
import bandera.internal.usage.Reading;
import bandera.internal.usage.Recorder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The implementation of a client, for a cluster, a file or a test. */
public final class Engine {
    private final ClusterClock clock = new ClusterClock();
    private final ThreadLocal<Request> requests = new ThreadLocal<>();
    private final EvaluationContext defaults;
    private final Log log;
    private final Store store;
    private final Tasks tasks;
    private final Mistakes mistakes;
    // Each of these can be null.
    private final Recorder recorder;
    private final Link link;
    private final Observer observer;

    private Engine(Settings settings, EvaluationContext defaults, System.Logger logger, Observer observer) {
        this.defaults = defaults;
        this.observer = observer;
        log = new Log(logger);
        store = new Store(log);
        tasks = new Tasks(log);
        mistakes = new Mistakes(store.notifier());
        recorder = settings != null && settings.usage() ? new Recorder(clock, settings.application()) : null;
        link = settings == null ? null : Link.start(settings, store, clock, recorder, tasks);
    }

    /** Returns an engine that connects in the background. */
    public static Engine connected(Settings settings, EvaluationContext defaults, System.Logger logger) {
        return new Engine(settings, defaults, logger, null);
    }

    /** Returns an engine that watches a file of flags. */
    public static Engine ofFile(Path path, String environment, EvaluationContext defaults, System.Logger logger) {
        Engine engine = new Engine(null, defaults, logger, null);
        engine.tasks.start(new FlagFile(path, environment, engine.store)::watch);
        return engine;
    }

    /** Returns an engine whose flags the caller sets in its store. It need not be closed. */
    public static Engine offline(Observer observer) {
        return new Engine(null, EvaluationContext.EMPTY, System.getLogger("bandera"), observer);
    }

    /** Returns the flags and the state. */
    public Store store() {
        return store;
    }

    /** Returns the clock of evaluations. */
    public ClusterClock clock() {
        return clock;
    }

    /** Evaluates and counts a flag. */
    public <T> T value(String key, EvaluationContext context, ValueType<T> type, T fallback) {
        T value = read(key, evaluate(store.view(), key, context), type);
        return value == null ? fallback : value;
    }

    /** Evaluates and counts a flag, with the details. */
    public <T> Details<T> details(String key, EvaluationContext context, ValueType<T> type, T fallback) {
        View view = store.view();
        Evaluation evaluation = evaluate(view, key, context);
        return describe(key, evaluation, read(key, evaluation, type), fallback, view.state(), view.revision());
    }

    /** Evaluates the client-side flags without counting. */
    public AllValues allValues(EvaluationContext given) {
        Ruleset ruleset = Objects.requireNonNullElse(store.view().ruleset(), Ruleset.EMPTY);
        EvaluationContext context = complete(given, requests.get());
        List<Details<Object>> results = new ArrayList<>();
        new TreeMap<>(ruleset.flags()).forEach((key, flag) -> {
            if (flag.isClientSide()) {
                Evaluation evaluation = new Evaluation(ruleset, context, clock).run(key);
                Object value = read(key, evaluation, ValueType.ANY);
                results.add(describe(key, evaluation, value, null, State.LIVE, ruleset.revision()));
            }
        });
        return new AllValues(ruleset.revision(), List.copyOf(results));
    }

    /** Counts an event. */
    public void track(Event event, EvaluationContext given) {
        Request request = requests.get();
        EvaluationContext context = complete(given, request);
        String read = request == null ? "" : request.variant(event.flag(), context);
        Evaluation evaluation = new Evaluation(store.view().ruleset(), context, clock).run(event.flag());
        countEvent(event.withVariant(Text.or(event.variant(), read)), Reading.of(evaluation));
    }

    /** Begins to measure a request. */
    public RequestScope beginRequest(EvaluationContext context) {
        return new Request(context == null ? EvaluationContext.EMPTY : context, requests, this::countEvent);
    }

    /** Waits for live flags, and fails without any. */
    public State waitUntilReady(Duration timeout) {
        if (link != null) {
            block(() -> link.watcher().awaitReady(deadline(timeout)));
        }
        if (store.view().ruleset() == null || store.isClosed()) {
            throw failure("the client has no flags");
        }
        return store.view().state();
    }

    /** Waits until evaluations include a revision. */
    public void waitForRevision(long revision, Duration timeout) {
        BooleanSupplier included = () -> store.view().ruleset() != null && store.view().revision() >= revision;
        if (link == null) {
            block(() -> store.await(included, deadline(timeout)));
        } else if (!included.getAsBoolean()) {
            block(() -> link.watcher().awaitRevision(revision, included, deadline(timeout)));
        }
        if (!included.getAsBoolean()) {
            throw failure("the client lacks revision " + revision);
        }
    }

    /** Waits until the cluster has committed the counts. */
    public void flush(Duration timeout) {
        if (store.isClosed()) {
            throw failure("cannot flush");
        } else if (recorder != null) {
            block(() -> link.reporter().flush(deadline(timeout)));
        }
    }

    /** Returns the current status. */
    public Status status() {
        View view = store.view();
        return new Status(view.state(), view.revision(), link == null ? null : link.watcher().url(),
                recorder == null ? 0 : recorder.dropped());
    }

    /** Signs off, and ends the background tasks. */
    public synchronized void close() {
        if (!store.isClosed()) {
            store.close();
            if (link != null) {
                link.close(tasks);
            }
            tasks.close();
            log.flush();
        }
    }

    private EvaluationContext complete(EvaluationContext given, Request request) {
        EvaluationContext context = given == null ? EvaluationContext.EMPTY : given;
        if (request != null && context.getTargetingKey().isEmpty()) {
            context = context.withDefaults(request.getContext());
        }
        return context.withDefaults(defaults);
    }

    private Evaluation evaluate(View view, String key, EvaluationContext given) {
        Request request = requests.get();
        Evaluation evaluation = new Evaluation(view.ruleset(), complete(given, request), clock).run(key);
        if (evaluation.unreadable() != null) {
            mistakes.unreadable(key, evaluation.unreadable());
        }
        if (evaluation.flag() != null) {
            if (request != null && !request.note(Reading.of(evaluation))) {
                return evaluation;
            } else if (recorder != null) {
                recorder.count(evaluation);
            }
        }
        if (evaluation.failure() != null) {
            countFailure(key, evaluation.failure());
        }
        if (observer != null) {
            Object value = read(key, evaluation, ValueType.ANY);
            Details<Object> details = describe(key, evaluation, value, null, view.state(), view.revision());
            observer.evaluated(evaluation.context(), details);
        }
        return evaluation;
    }

    private <T> T read(String key, Evaluation evaluation, ValueType<T> type) {
        T value = evaluation.variation() == null ? null : type.read(evaluation.variation());
        if (value == null && evaluation.variation() != null) {
            Request request = requests.get();
            if (request == null || request.noteMismatch(Reading.of(evaluation))) {
                countFailure(key, Failure.TYPE_MISMATCH);
            }
        }
        return value;
    }

    private void countFailure(String key, Failure failure) {
        String name = Text.name(String.valueOf(key));
        if (recorder != null) {
            recorder.countFailure(name, failure.code());
        }
        mistakes.failed(name, failure);
    }

    private void countEvent(Event event, Reading reading) {
        if (observer != null) {
            observer.tracked(reading.context(), event);
        }
        if (recorder != null) {
            recorder.track(event, reading, store.view().ruleset());
        }
    }

    private static <T> Details<T> describe(
            String key, Evaluation evaluation, T value, T fallback, State state, long revision) {
        Map<String, Object> about = evaluation.flag() == null ? Map.of() : evaluation.flag().metadata();
        if (value == null) {
            Failure failure = Objects.requireNonNullElse(evaluation.failure(), Failure.TYPE_MISMATCH);
            return new Details<>(key, fallback, null, Reason.ERROR, failure.code(), failure.message(), revision, about);
        }
        Reason reason = switch (state) {
            case CACHED -> Reason.CACHED;
            case STALE -> Reason.STALE;
            default -> evaluation.reason();
        };
        return new Details<>(key, value, evaluation.variant(), reason, null, null, revision, about);
    }

    private BanderaException failure(String message) {
        if (store.isClosed()) {
            return new BanderaException(ErrorCode.CLOSED, "the client is closed");
        }
        return link == null ? new BanderaException(ErrorCode.UNAVAILABLE, message) : link.watcher().explain(message);
    }

    private static long deadline(Duration timeout) {
        return Time.now() + Time.millis(timeout);
    }

    private static void block(Tasks.Task wait) {
        try {
            wait.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BanderaException(ErrorCode.UNAVAILABLE, "the thread was interrupted", e);
        }
    }

    /** Receives the calls that a connected client would count, on the caller's thread. */
    public interface Observer {
        /** Receives an evaluation, with the flag's own value. */
        void evaluated(EvaluationContext context, Details<Object> details);

        /** Receives an event of the application or of a request. */
        void tracked(EvaluationContext context, Event event);
    }
}
