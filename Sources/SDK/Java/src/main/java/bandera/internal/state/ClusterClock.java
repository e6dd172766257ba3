package bandera.internal.state;

import bandera.internal.base.Time;
import java.util.function.LongSupplier;

/** The cluster's time, in milliseconds since 1970. */
public final class ClusterClock implements LongSupplier {
    private static final long TOLERANCE = 250;
    private static final long BURST = 1_000;

    private volatile long offset;
    private volatile Long fixed;
    private long doubt;
    private long doubtedAt;

    @Override
    public long getAsLong() {
        return fixed == null ? System.currentTimeMillis() + offset : fixed;
    }

    /** Stops the clock at a time, for tests. */
    public void fix(long millis) {
        fixed = millis;
    }

    /** Applies a node's time. A heartbeat can be read late, so setting the clock back takes two that agree. */
    public synchronized void correct(long millis, boolean isHello) {
        long difference = millis - getAsLong();
        boolean confirmed = doubt != 0 && Math.abs(difference - doubt) <= TOLERANCE && Time.now() - doubtedAt >= BURST;
        doubt = 0;
        if (millis <= 0 || Math.abs(difference) <= TOLERANCE) {
            return;
        }
        if (isHello || confirmed || difference > 0) {
            offset += difference;
        } else {
            doubt = difference;
            doubtedAt = Time.now();
        }
    }
}
