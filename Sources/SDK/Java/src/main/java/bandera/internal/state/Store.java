package bandera.internal.state;

import bandera.ErrorCode;
import bandera.Notification;
import bandera.State;
import bandera.Subscription;
import bandera.internal.base.Log;
import bandera.internal.base.Moment;
import bandera.internal.base.Time;
import bandera.internal.evaluation.CompiledFlag;
import bandera.internal.evaluation.Ruleset;
import bandera.internal.evaluation.Update;
import bandera.internal.json.Document;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Holds a client's flags and state. Evaluations read them without a lock. Its monitor also guards the connection, and
 * is notified of every change to either.
 */
public final class Store {
    private final Notifier notifier;
    private volatile View view = new View(null, State.NOT_READY, Moment.now(), Time.NEVER);
    private Ruleset ruleset = Ruleset.EMPTY;
    private String eventId = "";
    private long edition;
    private boolean closed;

    /** Creates a store without flags. */
    public Store(Log log) {
        notifier = new Notifier(log);
    }

    /** Returns the current flags and state. */
    public View view() {
        return view;
    }

    /** Returns the listeners. */
    public Notifier notifier() {
        return notifier;
    }

    /** Adds a listener between two changes, so that its first state and problems belong together. */
    public synchronized Subscription subscribe(Consumer<Notification> listener) {
        return notifier.subscribe(listener);
    }

    /** Returns the ID from which a stream resumes, or an empty one. */
    public synchronized String eventId() {
        return eventId;
    }

    /** Returns the number of updates that had flags or segments. */
    public synchronized long edition() {
        return edition;
    }

    /** Returns whether the client is closed. */
    public synchronized boolean isClosed() {
        return closed;
    }

    /** Makes evaluations include an update, and sets the state in the same step. */
    public synchronized void publish(Update update, long revision, String id, State state, Moment heard) {
        if (closed) {
            return;
        }
        Ruleset old = ruleset;
        boolean hadFlags = view.ruleset() != null;
        ruleset = old.with(update, revision);
        eventId = id;
        replace(new View(state == State.NOT_READY ? null : ruleset, state, heard, view.lifetime()));
        if (update.hasChanges()) {
            edition++;
            if (hadFlags) {
                notifier.changed(ruleset.changedSince(old, update));
            }
            reportUnsupported(old);
        }
    }

    /** Publishes an update at the next revision, for a client without a cluster. */
    public synchronized void simulate(Update update, State state) {
        publish(update, ruleset.revision() + 1, "", state, Moment.now());
    }

    /** Returns a copy of a flag's definition, or null. */
    public synchronized Map<String, Object> source(String key) {
        CompiledFlag flag = ruleset.flags().get(key);
        return flag == null ? null : new LinkedHashMap<>(Document.parse(flag.source()).members());
    }

    /** Sets the freshness of the flags. A client without flags stays not ready. */
    public synchronized void setState(State state, Moment heard, long lifetime) {
        if (!closed) {
            replace(new View(view.ruleset(), view.ruleset() == null ? State.NOT_READY : state, heard, lifetime));
        }
    }

    /** Waits for a condition until a deadline or the client's end, and returns whether it holds. */
    public synchronized boolean await(BooleanSupplier condition, long deadline) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (closed || Time.now() >= deadline) {
                return false;
            }
            awaitChange(deadline);
        }
        return true;
    }

    /** Waits for any change until a deadline. */
    public synchronized void awaitChange(long deadline) throws InterruptedException {
        wait(Math.max(1, deadline - Time.now()));
    }

    /** Makes the flags stale for good, and ends all waits and subscriptions. */
    public synchronized void close() {
        setState(State.STALE, view.heard(), view.lifetime());
        notifier.close();
        closed = true;
    }

    private void replace(View next) {
        view = next;
        notifier.setState(next.announced(), next.revision());
        notifyAll();
    }

    private void reportUnsupported(Ruleset old) {
        String missing = ruleset.missingProgramsSince(old);
        if (missing != null || ruleset.missingProgramsSince(Ruleset.EMPTY) == null) {
            notifier.resolve(ErrorCode.PATTERN);
        }
        if (missing != null) {
            notifier.report(ErrorCode.PATTERN, missing);
        }
        if (ruleset.hasLaterLevel()) {
            notifier.report(ErrorCode.OUTDATED, "some flags need a later version of this SDK, and return defaults");
        } else {
            notifier.resolve(ErrorCode.OUTDATED);
        }
    }
}
