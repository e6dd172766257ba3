package bandera.internal.base;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Monotonic milliseconds for deadlines. The time 0 is long ago. */
public final class Time {
    /** A time that never comes, and can still be added to. */
    public static final long NEVER = Long.MAX_VALUE / 4;
    /** The longest pause in a healthy stream. */
    public static final long SILENCE_MAX = 5_000;
    /** The longest backoff. */
    public static final long BACKOFF_MAX = 5_000;

    private static final long ORIGIN = System.nanoTime() - TimeUnit.DAYS.toNanos(365);

    private Time() {}

    /** Returns the current time. */
    public static long now() {
        return (System.nanoTime() - ORIGIN) / 1_000_000;
    }

    /** Converts a duration without an overflow. */
    public static long millis(Duration duration) {
        return Math.max(0, Math.min(TimeUnit.MILLISECONDS.convert(duration), NEVER));
    }

    /** Returns the wait after failures in a row. Jitter keeps clients that failed together apart. */
    public static long backoff(int failures, Random random) {
        long full = Math.min(25L << Math.min(failures, 10), BACKOFF_MAX);
        return random.nextLong(full / 2, full + 1);
    }
}
