package bandera.internal.connection;

import bandera.ErrorCode;
import bandera.internal.state.Notifier;
import java.time.Instant;

/** Warns once a day of a token that expires soon. */
final class Expiry {
    private static final long DAY = 86_400_000;
    private static final long NOTICE = 14 * DAY;

    private long warnedOf;
    private long warnedAt;

    void check(long expiry, long now, Notifier notifier) {
        boolean soon = expiry != 0 && expiry - now <= NOTICE;
        if (!soon || expiry != warnedOf || now - warnedAt >= DAY) {
            notifier.resolve(ErrorCode.EXPIRING);
            warnedOf = expiry;
            warnedAt = now;
        }
        if (soon) {
            notifier.report(ErrorCode.EXPIRING, "the token expires at " + Instant.ofEpochMilli(expiry));
        }
    }
}
