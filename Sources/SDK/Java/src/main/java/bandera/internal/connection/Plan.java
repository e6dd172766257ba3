package bandera.internal.connection;

import bandera.internal.base.Time;
import bandera.internal.json.Document;
import bandera.internal.transport.Settings;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * Chooses the node to stream from. It performs no I/O and reads no clock.
 *
 * <p>Without a stream, dials race: the next one joins a slow one, and the first response wins. Away from home, the plan
 * probes nodes, and moves home or to one that is clearly nearer. A stream ends only after its successor has responded.
 */
final class Plan {
    private static final int DIALS_MAX = 4;
    private static final long RACE_DELAY = 250;
    private static final long STANDBY_RACE_DELAY = 3_000;
    private static final long CALM_MIN = 5_000;
    private static final long CALM_MAX = 20_000;
    private static final long PROBE_INTERVAL = 1_000;
    private static final long TOPOLOGY_INTERVAL = 30_000;
    private static final long REMEASURE_INTERVAL = 300_000;

    /** The node with an idle connection, or null. */
    Candidate standby;
    /** Whether the current node is cut off from the cluster. */
    boolean cutOff;

    private final Settings settings;
    private final Candidates candidates;
    private final Random random;
    private Candidate current;
    private Candidate destination;
    private boolean probing;
    private long since;
    private long nextRace;
    private long nextTopology;
    private long calmUntil;

    Plan(Settings settings, List<String> remembered, Random random) {
        this.settings = settings;
        this.random = random;
        candidates = new Candidates(settings, remembered);
    }

    /** Notes a response to a dial, and returns whether its stream replaces the current one. */
    boolean connected(Candidate c, long node, String region, long now) {
        if (node != 0) {
            c.node = node;
            c.region = region;
        }
        boolean better = candidates.isHome(c) || c == destination;
        abandoned(c);
        if (current != null) {
            if (cutOff) {
                beginCalm(now);
            } else if (candidates.isHome(current) || !better) {
                return false;
            }
        }
        current = c;
        since = now;
        nextTopology = now;
        cutOff = false;
        standby = null;
        return true;
    }

    /** Notes that a dial has ended through no fault of its node. */
    void abandoned(Candidate c) {
        c.dialing = false;
        destination = c == destination ? null : destination;
    }

    /** Notes that a dial has failed, or that the current stream has ended. */
    void failed(Candidate c, long retryAfter, long now) {
        if (c == current) {
            c.failures = now - since >= Time.BACKOFF_MAX ? 0 : c.failures;
            current = null;
            beginCalm(now);
        }
        abandoned(c);
        c.markUnhealthy();
        c.failures++;
        long requested = retryAfter + random.nextLong(retryAfter / 2 + 1);
        c.notBefore = now + Math.max(Time.backoff(c.failures, random), requested);
        c.hurriedNotBefore = now + retryAfter + RACE_DELAY;
        nextRace = now;
        standby = c == standby ? null : standby;
    }

    void probed(Candidate c, Document topology, long roundTrip, long now) {
        candidates.learn(topology, c, current);
        probing = false;
        c.failedProbes = 0;
        c.measure(roundTrip);
        c.healthySince = c.lagging ? Time.NEVER : Math.min(c.healthySince, now);
    }

    void probeFailed(Candidate c) {
        probing = false;
        c.markUnhealthy();
        c.failedProbes = Math.min(c.failedProbes + 1, 2);
    }

    /** Shortens the backoffs, because the application waits. A Retry-After still applies. */
    void hurry() {
        candidates.ranked().forEach(c -> c.notBefore = Math.min(c.notBefore, c.hurriedNotBefore));
    }

    /** Returns the time until which routine requests wait after a failover, because they need a handshake. */
    long calmUntil() {
        return calmUntil;
    }

    /** Returns the best healthy node beside the current one, or null. The avoided one comes last. */
    Candidate nextChoice(Candidate avoided) {
        return candidates.ranked().stream().filter(c -> c != current && !c.lagging && !c.unreachable)
                .min(Comparator.comparing(c -> c == avoided)).orElse(null);
    }

    /** Returns the current URL first, and then the best. */
    List<String> urls() {
        return candidates.ranked().stream().sorted(Comparator.comparing(c -> c != current)).map(c -> c.url).toList();
    }

    /** Returns the next action. Call it after each input, until it says to wait. */
    Action next(long now) {
        if (current != null && cutOff && !probing && now >= nextTopology) {
            // The node that is cut off can be the only known one.
            return probe(current, now);
        } else if (current == null || cutOff) {
            return nextDial(now);
        } else if (probing || destination != null) {
            return new Wait(Time.NEVER);
        } else if (now < calmUntil) {
            return new Wait(calmUntil);
        }
        destination = candidates.isHome(current) ? null : betterCandidate(now);
        return destination == null ? nextProbe(now) : dial(destination, now);
    }

    private void beginCalm(long now) {
        if (standby != null) {
            calmUntil = now + random.nextLong(CALM_MIN, CALM_MAX);
        }
    }

    private Action nextDial(long now) {
        int dials = 0;
        Candidate best = null;
        long earliest = Time.NEVER;
        for (Candidate c : candidates.ranked()) {
            if (c.dialing) {
                dials++;
            } else if (now < c.notBefore) {
                earliest = Math.min(earliest, c.notBefore);
            } else if (c != current && (best == null || c == standby)) {
                best = c;
            }
        }
        if (best == null || dials >= DIALS_MAX) {
            return new Wait(earliest);
        }
        return dials > 0 && now < nextRace ? new Wait(nextRace) : dial(best, now);
    }

    private Action dial(Candidate c, long now) {
        c.dialing = true;
        nextRace = now + (c == standby ? STANDBY_RACE_DELAY : RACE_DELAY);
        return new Dial(c);
    }

    private Candidate betterCandidate(long now) {
        Candidate nearest = null;
        for (Candidate c : candidates.ranked()) {
            if (c == current || c.dialing || c.lagging || now < c.notBefore) {
                continue;
            }
            boolean stable = now - c.healthySince >= settings.homeStableFor();
            if (candidates.isHome(c)) {
                if (stable) {
                    return c;
                }
            } else if (c.lastProbe == 0 && !c.unreachable || c.isBeingConfirmed() && c.mayBeNearer(current)) {
                // One move is better than one for each node that is measured.
                return null;
            } else if (nearest == null && c.isNearer(current) && (c.failures == 0 || stable)) {
                nearest = c;
            }
        }
        return nearest;
    }

    /** The current node's topology comes first: it removes dead URLs, whose probes can be slow to fail. */
    private Action nextProbe(long now) {
        Candidate next = current;
        long due = nextTopology;
        if (now < due && !candidates.isHome(current)) {
            for (Candidate c : candidates.ranked()) {
                long moment = Math.max(c.notBefore, c.lastProbe + (long) (pause(c) * (1 + c.jitter)));
                if (moment < due) {
                    next = c;
                    due = moment;
                }
            }
        }
        return now < due ? new Wait(due) : probe(next, now);
    }

    private Action probe(Candidate c, long now) {
        boolean cold = c != current && now - c.lastProbe >= TOPOLOGY_INTERVAL;
        nextTopology = c == current ? now + TOPOLOGY_INTERVAL : nextTopology;
        probing = true;
        c.lastProbe = now;
        c.jitter = random.nextDouble() / 2;
        return new Probe(c, cold);
    }

    /** There are no probes while nothing can be clearly nearer, and a quick series only to confirm a move. */
    private long pause(Candidate c) {
        if (candidates.isHome(c)) {
            return PROBE_INTERVAL << c.failedProbes;
        } else if (c == current) {
            boolean hasRival = candidates.ranked().stream().anyMatch(other -> !other.lagging && other.mayBeNearer(c));
            return hasRival && c.isBeingConfirmed() ? PROBE_INTERVAL / 4 : Time.NEVER;
        } else if (c.node == 0 && !settings.region().isEmpty()) {
            return TOPOLOGY_INTERVAL;
        } else if (!current.clearlyExceeds(0) || c.lagging || c.unreachable && !c.isMeasured()) {
            return Time.NEVER;
        } else if (!c.mayBeNearer(current)) {
            return c.isMeasured() ? REMEASURE_INTERVAL : TOPOLOGY_INTERVAL;
        }
        return c.isBeingConfirmed() ? PROBE_INTERVAL / 4 : PROBE_INTERVAL << c.failedProbes;
    }

    interface Action {}

    record Dial(Candidate target) implements Action {}

    /** A cold probe needs a connection first, whose handshake is no part of the round trip. */
    record Probe(Candidate target, boolean cold) implements Action {}

    record Wait(long until) implements Action {}
}
