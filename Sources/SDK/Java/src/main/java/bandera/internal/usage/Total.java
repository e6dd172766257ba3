package bandera.internal.usage;

import bandera.internal.json.Json;
import java.util.Map;

/** Events that are added up under the earliest time. */
final class Total {
    static final long SUM_MAX = (1L << 53) - 1;
    static final long COUNT_MAX = (1L << 32) - 1;

    long count;

    private long time = Long.MAX_VALUE;
    private long sum;

    /** Returns false if a report could not carry the result. */
    boolean add(long now, long thousandths) {
        if (count == COUNT_MAX || Math.abs(sum + thousandths) > SUM_MAX) {
            return false;
        }
        count++;
        time = Math.min(time, now);
        sum += thousandths;
        return true;
    }

    Map<String, Object> complete(Map<String, Object> row) {
        row.putAll(Json.object("time", time, "count", count, "sum", sum == 0 ? null : sum));
        return row;
    }
}
