package bandera.internal.usage;

import bandera.BanderaException;
import bandera.ErrorCode;
import bandera.internal.base.Tasks;
import bandera.internal.base.Time;
import bandera.internal.connection.Watcher;
import bandera.internal.json.Document;
import bandera.internal.state.Notifier;
import bandera.internal.transport.Body;
import bandera.internal.transport.NodeException;
import bandera.internal.transport.Transport;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/** Collects a client's counts and raw events, and delivers them. */
public final class Reporter {
    private static final long OBSERVATION_INTERVAL = 500;
    private static final long INTERVAL = 5_000;
    // While no node accepts reports, fewer and fuller ones make the outbox last longer.
    private static final long OUTAGE_INTERVAL = 60_000;
    private static final int FLUSH_ATTEMPTS = 3;

    private final Recorder recorder;
    private final Transport transport;
    private final Watcher watcher;
    private final Notifier notifier;
    private final Random random = new Random();
    private final Lane counts = new Lane(new Outbox());
    // Raw events have their own lane, so that observations never wait for them.
    private final Lane raw;
    private final AtomicInteger flushes = new AtomicInteger();
    private volatile BanderaException rejection;
    private long knownLosses;

    /** Creates a reporter that is not running. */
    public Reporter(Recorder recorder, Transport transport, Watcher watcher, Notifier notifier) {
        this.recorder = recorder;
        this.transport = transport;
        this.watcher = watcher;
        this.notifier = notifier;
        raw = new Lane(recorder.raw.outbox);
    }

    /** Starts the periodic reports. */
    public void start(Tasks tasks) {
        tasks.start(this::keepCollecting);
        tasks.start(counts::keepSending);
        tasks.start(raw::keepSending);
    }

    /** Has the cluster commit all counts so far, or throws {@link BanderaException}. */
    public void flush(long deadline) throws InterruptedException {
        long start = Time.now();
        BanderaException earlier = rejection;
        flushes.incrementAndGet();
        try {
            deliverAll(deadline);
            confirm(start, deadline);
        } finally {
            flushes.decrementAndGet();
        }
        if (rejection != earlier) {
            throw rejection;
        }
    }

    /** Sends the last reports. Only their repetitions wait for a commit, so a slow one loses nothing. */
    public void finish(long deadline) throws InterruptedException {
        try {
            deliverAll(deadline);
            confirm(Time.now(), deadline);
        } catch (BanderaException e) {
            notifier.warn("the cluster has not confirmed the last report: " + e.getMessage());
        }
    }

    private void deliverAll(long deadline) throws InterruptedException {
        recorder.collect(counts.outbox);
        checkLosses(false);
        counts.drain(deadline);
        // The response to the counts says whether to send the raw events.
        recorder.collectRaw();
        raw.drain(deadline);
    }

    private void confirm(long moment, long deadline) throws InterruptedException {
        counts.outbox.repeat(moment);
        raw.outbox.repeat(moment);
        counts.drain(deadline);
        raw.drain(deadline);
    }

    private void keepCollecting() throws InterruptedException {
        long last = Time.now();
        long lastRaw = last;
        while (true) {
            Thread.sleep(OBSERVATION_INTERVAL);
            long now = Time.now();
            boolean filling = recorder.raw.isFilling();
            // Raw events wait for the response to the first report.
            boolean urgent = recorder.isUrgent(!counts.failing) || filling && counts.outbox.added() == 0;
            boolean due = now - last >= (counts.failing ? OUTAGE_INTERVAL : INTERVAL) && !watcher.isCalm();
            if (due || urgent) {
                recorder.collect(counts.outbox);
                checkLosses(due && !counts.failing);
                last = due ? now : last;
            }
            counts.wake(urgent || filling);
            if ((filling || now - lastRaw >= INTERVAL) && recorder.raw.isWanted() && raw.outbox.first() == null) {
                recorder.collectRaw();
                lastRaw = now;
            }
            raw.wake(urgent || filling);
        }
    }

    /** The problem ends after a whole interval without a loss. */
    private synchronized void checkLosses(boolean endsInterval) {
        long losses = recorder.dropped();
        if (losses > knownLosses) {
            notifier.report(ErrorCode.DROPPED,
                    "some evaluations or events are not counted, because a buffer is full or an event is invalid");
        } else if (endsInterval) {
            notifier.resolve(ErrorCode.DROPPED);
        }
        knownLosses = endsInterval ? losses : knownLosses;
    }

    /** Delivers the reports of one outbox, in order. */
    private final class Lane {
        private final Outbox outbox;
        private final ReentrantLock turn = new ReentrantLock(true);
        private volatile boolean failing;
        // The reports up to this number ignore the calm after a failover.
        private volatile long hurried;

        Lane(Outbox outbox) {
            this.outbox = outbox;
        }

        synchronized void wake(boolean hurry) {
            hurried = hurry ? outbox.added() : hurried;
            if (outbox.first() != null) {
                notifyAll();
            }
        }

        void keepSending() throws InterruptedException {
            int failures = 0;
            while (true) {
                synchronized (this) {
                    while (outbox.first() == null || watcher.isCalm() && isRoutine()) {
                        wait();
                    }
                }
                // A routine report first tries one node: if that has crashed, the calm is about to begin.
                NodeException failure = deliverFirst(Time.NEVER, failures == 0 && isRoutine());
                failures = failure == null ? 0 : failures + 1;
                if (failure != null) {
                    Thread.sleep(Time.backoff(failures, random) + failure.retryAfter());
                }
            }
        }

        void drain(long deadline) throws InterruptedException {
            long end = outbox.added();
            int failures = 0;
            while (outbox.removed() < end) {
                NodeException failure = deliverFirst(deadline, false);
                if (failure != null) {
                    failures++;
                    long pause = Time.backoff(failures, random) + failure.retryAfter();
                    if (failures == FLUSH_ATTEMPTS || Time.now() + pause >= deadline) {
                        throw failure.at("no node has accepted the report");
                    }
                    Thread.sleep(pause);
                }
            }
        }

        private boolean isRoutine() {
            return outbox.removed() >= hurried;
        }

        /** Offers the oldest report to each node in turn. It returns the last failure, or null. */
        private NodeException deliverFirst(long deadline, boolean triesOneNode) throws InterruptedException {
            if (!turn.tryLock(deadline - Time.now(), TimeUnit.MILLISECONDS)) {
                return Body.silence();
            }
            try {
                NodeException failure = null;
                for (String url : watcher.urls()) {
                    failure = outbox.first() == null ? null : offer(outbox.first(), url, deadline);
                    if (failure == null || Time.now() >= deadline || triesOneNode && failure.retryAfter() == 0) {
                        return failure;
                    }
                }
                failing = true;
                return failure;
            } finally {
                turn.unlock();
            }
        }

        private NodeException offer(Outbox.Report report, String url, long deadline) throws InterruptedException {
            try {
                if (this != raw || recorder.raw.isWanted()) {
                    send(report, url, deadline);
                }
            } catch (NodeException e) {
                if (e.code() != ErrorCode.REFUSED && e.status() != 403) {
                    return e;
                }
                recorder.losses.addRejected(report.events());
                rejection = new BanderaException(ErrorCode.DROPPED, url + " rejected a report: " + e.getMessage(), e);
                notifier.report(rejection);
            }
            outbox.removeFirst();
            failing = false;
            return null;
        }

        private void send(Outbox.Report report, String url, long deadline) throws NodeException, InterruptedException {
            boolean commits = flushes.get() > 0 || report.repeated() || !outbox.canKeep(Time.now());
            Document receipt = transport.report(url, report.request(commits), deadline);
            if (!commits) {
                outbox.keep(report, Time.now());
            }
            if (!report.repeated() && receipt.get("dropped") instanceof Long dropped) {
                recorder.losses.addRejected(dropped);
            }
            recorder.raw.setWanted(Boolean.TRUE.equals(receipt.get("keep_events")));
        }
    }
}
