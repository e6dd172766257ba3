package bandera.internal.state;

import bandera.BanderaException;
import bandera.ErrorCode;
import bandera.Notification;
import bandera.State;
import bandera.Subscription;
import bandera.internal.base.Log;
import bandera.internal.base.Tasks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Calls listeners without waiting for them, and logs each problem once until it has ended. */
public final class Notifier {
    private static final int BACKLOG_MAX = 1_024;
    // The problems that keep changes from arriving.
    private static final Set<ErrorCode> OUTAGES = Set.of(ErrorCode.UNAVAILABLE, ErrorCode.UNAUTHORIZED,
            ErrorCode.REFUSED, ErrorCode.PROTOCOL_VIOLATION, ErrorCode.INVALID_CONFIGURATION);

    private final Log log;
    private final Tasks tasks;
    private final List<Listener> listeners = new ArrayList<>();
    private final Map<ErrorCode, BanderaException> problems = new LinkedHashMap<>();
    private State state = State.NOT_READY;
    private long revision;
    private boolean recovered;
    private boolean closed;

    Notifier(Log log) {
        this.log = log;
        tasks = new Tasks(log);
    }

    /** Adds a listener, which first gets the current state and problems. */
    synchronized Subscription subscribe(Consumer<Notification> consumer) {
        Listener listener = new Listener(consumer);
        listeners.add(listener);
        listener.introduce();
        return listener;
    }

    /** Reports a problem without a cause. */
    public void report(ErrorCode code, String message) {
        report(new BanderaException(code, message));
    }

    /** Reports a problem, unless one with its code is open. */
    public void report(BanderaException problem) {
        synchronized (this) {
            if (problems.putIfAbsent(problem.getCode(), problem) != null) {
                return;
            }
            send(notification(problem));
        }
        boolean severe = OUTAGES.contains(problem.getCode());
        log.write(severe ? System.Logger.Level.ERROR : System.Logger.Level.WARNING, problem.getMessage(), null);
    }

    /** Logs a warning that is no event. */
    public void warn(String message) {
        log.write(System.Logger.Level.WARNING, message, null);
    }

    /** Ends the problems with these codes. Listeners learn of a recovery with the next state, and its flags. */
    public synchronized void resolve(ErrorCode... codes) {
        boolean hadOutage = hasOutage();
        problems.keySet().removeAll(List.of(codes));
        recovered |= hadOutage && !hasOutage();
    }

    synchronized void setState(State next, long nextRevision) {
        boolean isNews = next != state || recovered && next == State.LIVE;
        recovered = false;
        state = next;
        revision = nextRevision;
        if (isNews && state != State.NOT_READY) {
            send(stateNotification());
        }
    }

    synchronized void changed(List<String> flags) {
        if (!flags.isEmpty()) {
            send(change(flags));
        }
    }

    synchronized void close() {
        closed = true;
    }

    private boolean hasOutage() {
        return !Collections.disjoint(OUTAGES, problems.keySet());
    }

    private Notification stateNotification() {
        Notification.Kind kind = state == State.STALE ? Notification.Kind.STALE : Notification.Kind.READY;
        return new Notification(kind, state, revision, List.of(), null);
    }

    private Notification change(List<String> flags) {
        return new Notification(Notification.Kind.CHANGED, state, revision, flags, null);
    }

    private Notification notification(BanderaException problem) {
        return new Notification(Notification.Kind.ERROR, state, revision, List.of(), problem);
    }

    private void send(Notification notification) {
        if (!closed) {
            listeners.forEach(listener -> listener.add(notification));
        }
    }

    private final class Listener implements Subscription {
        private final Consumer<Notification> consumer;
        private final Deque<Notification> backlog = new ArrayDeque<>();
        private boolean running;

        Listener(Consumer<Notification> consumer) {
            this.consumer = consumer;
        }

        @Override
        public void close() {
            synchronized (Notifier.this) {
                listeners.remove(this);
                backlog.clear();
            }
        }

        void introduce() {
            if (state != State.NOT_READY) {
                add(stateNotification());
            }
            problems.values().forEach(problem -> add(notification(problem)));
        }

        void add(Notification notification) {
            backlog.add(notification);
            if (backlog.size() > BACKLOG_MAX) {
                backlog.clear();
                introduce();
                backlog.add(change(List.of()));
            }
            if (!running) {
                running = true;
                tasks.start(this::drain);
            }
        }

        private void drain() {
            for (Notification next = take(); next != null; next = take()) {
                try {
                    consumer.accept(next);
                } catch (Throwable e) {
                    // A Kotlin listener can also throw checked exceptions.
                    log.write(System.Logger.Level.ERROR, "a listener failed", e);
                }
            }
        }

        private Notification take() {
            synchronized (Notifier.this) {
                running = !backlog.isEmpty();
                return backlog.poll();
            }
        }
    }
}
