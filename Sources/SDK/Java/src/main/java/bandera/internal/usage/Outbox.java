package bandera.internal.usage;

import java.util.ArrayDeque;
import java.util.Deque;

/** The reports that no node has accepted, and those whose commit is in doubt. It is thread-safe. */
final class Outbox {
    static final int ROWS_MAX = 200_000;
    static final int BYTES_MAX = 32 << 20;

    // A node that has not crashed commits a report within this time.
    private static final long COMMIT_DELAY_MAX = 15_000;
    private static final int UNCONFIRMED_MAX = 64;
    private static final int UNCONFIRMED_BYTES_MAX = 8 << 20;

    private final Deque<Report> reports = new ArrayDeque<>();
    private final Deque<Accepted> unconfirmed = new ArrayDeque<>();
    private long removed;
    private volatile int rows;
    private volatile int bytes;

    int rows() {
        return rows;
    }

    int bytes() {
        return bytes;
    }

    synchronized long added() {
        return removed + reports.size();
    }

    synchronized long removed() {
        return removed;
    }

    synchronized Report first() {
        return reports.peek();
    }

    synchronized void add(Report report) {
        reports.add(report);
        rows += report.rows;
        bytes += report.body.length();
    }

    synchronized void removeFirst() {
        Report report = reports.remove();
        rows -= report.rows;
        bytes -= report.body.length();
        removed++;
    }

    /** Without room to keep it, a report must wait for its commit. */
    synchronized boolean canKeep(long now) {
        expire(now);
        return unconfirmed.size() < UNCONFIRMED_MAX
                && unconfirmed.stream().mapToLong(kept -> kept.body.length()).sum() < UNCONFIRMED_BYTES_MAX;
    }

    synchronized void keep(Report report, long now) {
        unconfirmed.push(new Accepted(report.body, now));
    }

    /** Queues the reports again that were possibly not committed at a moment, the newest first. */
    synchronized void repeat(long moment) {
        expire(moment);
        unconfirmed.forEach(kept -> add(new Report(kept.body, 0, 0, true)));
        unconfirmed.clear();
    }

    private void expire(long now) {
        unconfirmed.removeIf(kept -> now - kept.time > COMMIT_DELAY_MAX);
    }

    /** The body never changes, so that the cluster recognizes a repetition. */
    record Report(String body, int rows, long events, boolean repeated) {
        String request(boolean waitsForCommit) {
            return waitsForCommit ? "{\"wait_for_commit\":true," + body.substring(1) : body;
        }
    }

    private record Accepted(String body, long time) {}
}
