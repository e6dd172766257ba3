package bandera.internal.connection;

import bandera.internal.base.Time;
import bandera.internal.json.Json;
import bandera.internal.stream.Commit;
import java.util.Map;
import java.util.Random;

/** Decides when to acknowledge a stream. It performs no I/O and reads no clock. */
final class Acknowledgements {
    private static final long INTERVAL = 1_000;
    private static final long SIGN_OF_LIFE_MIN = 20_000;
    private static final long SIGN_OF_LIFE_MAX = 30_000;

    private final Random random;
    private long revision;
    private long oldestChange = Time.NEVER;
    private long deadline = Time.NEVER;
    private long notBefore;
    private int failures;
    private long sentWish;
    private long sentChange;

    Acknowledgements(Random random) {
        this.random = random;
    }

    void add(Commit commit, long now, long calmUntil) {
        revision = commit.revision();
        if (commit.update().hasChanges()) {
            oldestChange = Math.min(oldestChange, now);
        }
        if (commit.urgent()) {
            deadline = commit.update().hasChanges() ? now : calmUntil;
            failures = 0;
        }
    }

    /** Returns the time of the next request. The wish is the revision that the application waits for, or 0. */
    long due(long wish) {
        if (deadline == Time.NEVER || wish == 0 && oldestChange == Time.NEVER) {
            return deadline;
        }
        return wish != 0 && wish != sentWish ? 0 : Math.min(notBefore, deadline);
    }

    Map<String, Object> take(String stream, long wish, long now) {
        sentWish = wish;
        sentChange = oldestChange;
        oldestChange = Time.NEVER;
        notBefore = now + INTERVAL;
        deadline = now + random.nextLong(SIGN_OF_LIFE_MIN, SIGN_OF_LIFE_MAX);
        return Json.object("stream", stream, "revision", revision, "delay_ms", Math.max(0, now - sentChange),
                "wanted", wish == 0 ? null : wish);
    }

    void finish(boolean settled, long now) {
        failures = settled ? 0 : failures + 1;
        if (!settled) {
            oldestChange = Math.min(oldestChange, sentChange);
            notBefore = now + Time.backoff(failures, random);
            deadline = Math.min(deadline, notBefore);
        }
    }
}
