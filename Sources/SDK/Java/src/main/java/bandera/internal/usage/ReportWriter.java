package bandera.internal.usage;

import bandera.internal.base.Text;
import bandera.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Packs rows into reports that a node accepts, and queues them. */
final class ReportWriter {
    // This leaves room for the envelope.
    private static final int BYTES_MAX = (1 << 20) - 2_048;
    private static final int ROWS_MAX = 10_000;
    private static final int KEYS_MAX = 50_000;

    private final Outbox outbox;
    private final String application;
    private final long start;
    private final Map<String, List<Json.Raw>> lists = new TreeMap<>();
    private final Map<String, Long> numbers = new TreeMap<>();
    private int rows;
    private int keys;
    private int bytes;
    private long events;

    ReportWriter(Outbox outbox, String application, long start) {
        this.outbox = outbox;
        this.application = application;
        this.start = start;
    }

    boolean hasRoom() {
        return outbox.rows() + rows < Outbox.ROWS_MAX && outbox.bytes() + bytes < Outbox.BYTES_MAX;
    }

    /** Keys only refine an estimate, so they leave half of the outbox to the counts. */
    boolean hasRoomForKeys() {
        return hasRoom() && outbox.bytes() + bytes < Outbox.BYTES_MAX / 2;
    }

    void add(String list, Map<String, Object> row, long rowEvents) {
        String text = Json.write(row);
        int rowBytes = Text.bytes(text) + 1;
        int rowKeys = row.get("keys") instanceof List<?> users ? users.size() : 0;
        if (rows == ROWS_MAX || keys + rowKeys > KEYS_MAX || bytes + rowBytes > BYTES_MAX) {
            finish(false);
        }
        lists.computeIfAbsent(list, absent -> new ArrayList<>()).add(new Json.Raw(text));
        rows++;
        keys += rowKeys;
        bytes += rowBytes;
        events += rowEvents;
    }

    void set(String name, long number) {
        if (number > 0) {
            numbers.put(name, number);
        }
    }

    void finish(boolean evenIfEmpty) {
        if (rows > 0 || !numbers.isEmpty() || evenIfEmpty) {
            var report = Json.object("id", UUID.randomUUID().toString(), "start", start, "application", application);
            report.putAll(numbers);
            report.putAll(lists);
            outbox.add(new Outbox.Report(Json.write(report), rows, events, false));
        }
        lists.clear();
        numbers.clear();
        rows = 0;
        keys = 0;
        bytes = 0;
        events = 0;
    }
}
