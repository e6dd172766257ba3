package bandera.internal.connection;

import bandera.BanderaException;
import bandera.ErrorCode;
import bandera.State;
import bandera.internal.base.Tasks;
import bandera.internal.base.Text;
import bandera.internal.base.Time;
import bandera.internal.evaluation.Ruleset;
import bandera.internal.evaluation.Update;
import bandera.internal.json.Document;
import bandera.internal.state.ClusterClock;
import bandera.internal.state.Store;
import bandera.internal.state.View;
import bandera.internal.stream.Commit;
import bandera.internal.transport.Body;
import bandera.internal.transport.NodeException;
import bandera.internal.transport.Settings;
import bandera.internal.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** Carries out a {@link Plan}, and gives the store the changes of the current stream. The store guards its state. */
public final class Watcher {
    private final Settings settings;
    private final Store store;
    private final ClusterClock clock;
    private final Transport transport;
    private final Tasks tasks;
    private final Plan plan;
    private final Expiry expiry = new Expiry();
    private final List<Long> wishes = new ArrayList<>();
    private Trouble trouble = new Trouble();
    private long snapshots;
    private boolean needsSnapshot;
    private boolean warm;
    // Unlike isInSync, this stays true during a move, while the new stream catches up.
    private boolean streaming;
    private volatile Session current;
    private volatile List<String> urls;
    private volatile long calmUntil;

    /** Creates a watcher, which also tries the nodes of the last-known-good file. */
    public Watcher(Settings settings, List<String> remembered, Store store, ClusterClock clock, Transport transport,
            Tasks tasks) {
        this.settings = settings;
        this.store = store;
        this.clock = clock;
        this.transport = transport;
        this.tasks = tasks;
        plan = new Plan(settings, remembered, new Random());
        refresh();
    }

    /** Returns all known URLs, the best first. */
    public List<String> urls() {
        return urls;
    }

    /** Returns the URL of the stream, or null. */
    public String url() {
        Session session = current;
        return session == null ? null : session.target.url;
    }

    /** Returns whether routine requests wait after a failover. */
    public boolean isCalm() {
        return Time.now() < calmUntil;
    }

    /** Dials and probes until the store is closed. */
    public void run() throws InterruptedException {
        synchronized (store) {
            while (!store.isClosed()) {
                View view = store.view();
                if (view.timeToStale() <= 0) {
                    store.setState(State.STALE, view.heard(), view.lifetime());
                    store.notifier().warn("the flags are stale: no up-to-date node for " + view.lifetime() + " ms");
                }
                Plan.Action action = plan.next(Time.now());
                if (action instanceof Plan.Dial dial) {
                    String id = needsSnapshot ? "" : store.eventId();
                    Session session = new Session(transport, dial.target(), id, view.ruleset(), snapshots);
                    session.tasks.add(tasks.start(() -> session.read(this)));
                } else if (action instanceof Plan.Probe probe) {
                    Session own = current != null && current.target == probe.target() ? current : null;
                    tasks.start(() -> probe(probe, own));
                } else if (action instanceof Plan.Wait wait) {
                    store.awaitChange(Math.min(wait.until(), Time.now() + store.view().timeToStale()));
                }
            }
        }
    }

    /** Waits for a working stream, or until the nodes' responses rule one out for now. */
    public void awaitReady(long deadline) throws InterruptedException {
        synchronized (store) {
            if (!isReady()) {
                long began = Time.now();
                hurry();
                store.await(() -> isReady() || isHopeless(began), deadline);
            }
        }
    }

    /** Asks the node for a revision until a condition holds. */
    public void awaitRevision(Long revision, BooleanSupplier included, long deadline) throws InterruptedException {
        synchronized (store) {
            wishes.add(revision);
            try {
                hurry();
                store.await(included, deadline);
            } finally {
                wishes.remove(revision);
            }
        }
    }

    /** Returns the error of a wait, with its cause. */
    public BanderaException explain(String message) {
        synchronized (store) {
            return current == null && trouble.refusal() != null && trouble.allFailedSince(urls, 0)
                    ? trouble.refusal() : new BanderaException(ErrorCode.UNAVAILABLE, message + trouble.causes());
        }
    }

    /** Tells the cluster that rollbacks need not wait for this client. The store must be closed. */
    public void leave() throws InterruptedException {
        Session session;
        synchronized (store) {
            session = current;
            current = null;
        }
        if (session != null && !session.id.isEmpty()) {
            session.acknowledge(Map.of("stream", session.id, "revision", store.view().revision(), "leaving", true));
        }
    }

    /** Returns whether a session carries the client's flags. Its first event decides that. */
    boolean admit(Session session, Document hello) throws NodeException {
        synchronized (store) {
            if (session == current || session.ended || store.isClosed()) {
                return session == current;
            } else if (hello.is("stale") && store.view().ruleset() != null) {
                throw cutOff();
            }
            session.id = hello.text("stream");
            session.expiry = hello.integer("expires_ms");
            // After another snapshot, the stream would continue a ruleset that the client no longer has.
            if (session.snapshotsAtDial == snapshots
                    && plan.connected(session.target, hello.integer("node"), hello.text("region"), Time.now())) {
                adopt(session);
            } else {
                plan.abandoned(session.target);
                session.cancel();
            }
            refresh();
            return session == current;
        }
    }

    void hear(Session session, Document status, boolean isHello) {
        synchronized (store) {
            if (session != current) {
                return;
            }
            plan.cutOff = status.is("stale");
            if (!plan.cutOff) {
                clock.correct(status.integer("time_ms"), isHello);
            }
            expiry.check(session.expiry, clock.getAsLong(), store.notifier());
            if (isInSync()) {
                endTrouble(true);
            }
            refresh();
        }
    }

    /** Notes an event, and publishes its commit unless that is null. */
    void commit(Session session, Commit commit) throws NodeException {
        synchronized (store) {
            if (session == current) {
                if (commit != null) {
                    publish(session, commit);
                }
                refresh();
            }
        }
    }

    void end(Session session, NodeException cause, boolean orderly) {
        synchronized (store) {
            if (session.ended || store.isClosed()) {
                return;
            }
            // Nodes and proxies end streams routinely, and a failed move costs nothing.
            boolean routine = session == current ? orderly : isInSync();
            // A JVM with little CPU time can spend its first timeout on loading classes.
            routine |= !warm && session.heard.age() >= Time.SILENCE_MAX;
            warm = true;
            current = session == current ? null : current;
            needsSnapshot |= session.editFailed;
            plan.failed(session.target, cause.retryAfter(), Time.now());
            calmUntil = plan.calmUntil();
            BanderaException problem = routine ? null : trouble.add(session.target.url, cause, urls, Time.now());
            refresh();
            if (problem != null) {
                store.notifier().report(problem);
            }
            session.cancel();
        }
    }

    private void adopt(Session session) {
        if (current != null) {
            current.cancel();
        }
        current = session;
        long floor = store.eventId().equals(session.resumedId) ? 0 : store.view().revision();
        session.beginReceiving(settings.environment(), floor);
        if (!session.id.isEmpty()) {
            session.tasks.add(tasks.start(() -> session.keepAcknowledging(store, this::lowestWish)));
        }
    }

    private void publish(Session session, Commit commit) throws NodeException {
        View view = store.view();
        Ruleset old = view.ruleset();
        if (!commit.update().isSnapshot()) {
            Text.require(old == null || old.flags().size() + old.segments().size() <= Update.DEFINITIONS_MAX,
                    "there are too many flags and segments");
        } else if (plan.cutOff && old != null) {
            throw cutOff();
        } else {
            snapshots++;
            needsSnapshot = false;
        }
        if (plan.cutOff) {
            State state = old == null ? State.STALE : view.announced();
            store.publish(commit.update(), commit.revision(), commit.id(), state, view.heard());
        } else {
            endTrouble(!commit.id().equals(store.eventId()));
            store.publish(commit.update(), commit.revision(), commit.id(), State.LIVE, session.heard);
        }
        session.acknowledgements.add(commit, Time.now(), calmUntil);
        if (!session.caughtUp && settings.standby()) {
            session.tasks.add(tasks.start(() -> new Standby(store, plan, transport, session).run(calmUntil)));
        }
        session.caughtUp = true;
        warm = true;
    }

    private void probe(Plan.Probe probe, Session own) throws InterruptedException {
        Candidate target = probe.target();
        try {
            if (probe.cold()) {
                transport.topology(target.url, "");
            }
            long start = Time.now();
            Document topology = transport.topology(target.url, own == null ? "" : own.id);
            long end = Time.now();
            endProbe(own, () -> plan.probed(target, topology, end - start, end));
        } catch (NodeException | RuntimeException e) {
            endProbe(own, () -> plan.probeFailed(target));
        }
    }

    private void endProbe(Session own, Runnable result) {
        synchronized (store) {
            result.run();
            if (own != null) {
                own.probed = true;
            }
            refresh();
        }
    }

    /** Derives the client's state from the connection, and wakes all that wait for either. */
    private void refresh() {
        calmUntil = plan.calmUntil();
        urls = plan.urls();
        streaming = current != null && !plan.cutOff && (streaming || current.caughtUp);
        long lifetime = Math.max(settings.staleAfter(), streaming ? Time.SILENCE_MAX : 0);
        View view = store.view();
        if (isInSync()) {
            store.setState(State.LIVE, current.heard, lifetime);
        } else {
            boolean lockedOut = view.announced() == State.LIVE && current == null && trouble.allRejectToken(urls);
            store.setState(lockedOut ? State.STALE : view.announced(), view.heard(), lifetime);
        }
    }

    /** A resumed stream can meet the same malformed event, so that problem ends only with progress. */
    private void endTrouble(boolean progressed) {
        trouble = new Trouble();
        store.notifier().resolve(ErrorCode.UNAVAILABLE, ErrorCode.UNAUTHORIZED, ErrorCode.REFUSED);
        if (progressed) {
            store.notifier().resolve(ErrorCode.PROTOCOL_VIOLATION);
        }
    }

    /** Connects now, unless the stream works. After a suspend, the timeout of a silent stream is late. */
    private void hurry() {
        if (current != null && current.isSilent()) {
            end(current, Body.silence(), false);
        }
        if (!isInSync()) {
            plan.hurry();
        }
        store.notifyAll();
    }

    private boolean isInSync() {
        return current != null && current.caughtUp && !plan.cutOff;
    }

    private boolean isReady() {
        return streaming && store.view().announced() == State.LIVE && store.view().heard().age() < Time.SILENCE_MAX;
    }

    private boolean isHopeless(long since) {
        boolean hasFlags = store.view().ruleset() != null;
        boolean rejected = current == null
                ? trouble.refusal() != null || hasFlags && trouble.hasCutOffNode()
                : hasFlags && plan.cutOff && current.probed;
        return rejected && store.view().state() != State.LIVE
                && trouble.allFailedSince(urls.subList(current == null ? 0 : 1, urls.size()), since);
    }

    private long lowestWish() {
        return wishes.stream().filter(wish -> wish > store.view().revision()).min(Long::compare).orElse(0L);
    }

    private static NodeException cutOff() {
        return new NodeException(503, "the node is cut off from the cluster", 0);
    }
}
