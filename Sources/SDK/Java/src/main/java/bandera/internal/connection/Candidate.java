package bandera.internal.connection;

import bandera.internal.base.Time;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A URL, with the cluster's description of its node and the client's measurements. */
final class Candidate {
    private static final int SAMPLES_MAX = 8;
    private static final int CONFIRMATIONS = 3;
    private static final long GAIN_MIN = 10;

    final String url;
    boolean configured;
    boolean dialing;

    long node;
    String region = "";
    boolean relay;
    boolean unreachable;
    boolean lagging;
    long estimate = Time.NEVER;

    int failures;
    long notBefore;
    long hurriedNotBefore;
    long healthySince = Time.NEVER;
    long lastProbe;
    int failedProbes;
    double jitter;

    private final List<Long> samples = new ArrayList<>();
    private int streak;

    Candidate(String url) {
        this.url = url;
    }

    void measure(long roundTrip) {
        samples.add(0, roundTrip);
        if (samples.size() > SAMPLES_MAX) {
            samples.remove(SAMPLES_MAX);
        }
        streak++;
    }

    void markUnhealthy() {
        healthySince = Time.NEVER;
        streak = 0;
    }

    /** Jitter only adds to a round trip, so the shortest counts. */
    long roundTrip() {
        return isMeasured() ? Collections.min(samples) : estimate;
    }

    boolean isMeasured() {
        return !samples.isEmpty();
    }

    boolean isBeingConfirmed() {
        return streak > 0 && streak < CONFIRMATIONS;
    }

    boolean clearlyExceeds(long other) {
        return isMeasured() && roundTrip() - other > Math.max(GAIN_MIN, roundTrip() / 8);
    }

    boolean mayBeNearer(Candidate other) {
        return isMeasured() && other.clearlyExceeds(roundTrip());
    }

    boolean isNearer(Candidate other) {
        return Math.min(streak, other.streak) >= CONFIRMATIONS
                && other.clearlyExceeds(Collections.max(samples.subList(0, CONFIRMATIONS)));
    }
}
