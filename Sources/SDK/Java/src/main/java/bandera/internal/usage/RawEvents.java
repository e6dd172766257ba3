package bandera.internal.usage;

import bandera.EvaluationContext;
import bandera.Event;
import bandera.internal.base.Text;
import bandera.internal.evaluation.Evaluation;
import bandera.internal.json.Json;
import bandera.internal.json.Natives;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Single events, for an environment that keeps them. They are collected until a response says otherwise. */
final class RawEvents {
    private static final int ROWS_MAX = 50_000;
    private static final int BYTES_MAX = 16 << 20;
    private static final int ROW_BYTES = 160;
    private static final int METADATA_BYTES_MAX = 4_096;
    private static final int METADATA_LEVELS_MAX = 8;

    final Outbox outbox = new Outbox();

    private final Map<Key, Total> rows = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong serials = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private volatile boolean collecting = true;
    private volatile boolean wanted;

    boolean isCollecting() {
        return collecting;
    }

    boolean isWanted() {
        return wanted;
    }

    boolean isFilling() {
        return rows.size() >= ROWS_MAX / 5 || bytes.get() >= BYTES_MAX / 5;
    }

    void setWanted(boolean keepsEvents) {
        wanted = keepsEvents;
        collecting = keepsEvents;
        if (!keepsEvents) {
            rows.keySet().forEach(this::take);
            dropped.set(0);
        }
    }

    void addEvaluation(Evaluation evaluation, Labels labels, long phase) {
        String user = user(evaluation.context());
        Key key = new Key(Counter.EVALUATION.event, labels, user, evaluation.flag().revision(), phase, "", 0);
        add(key, evaluation.now(), 0);
    }

    void addEvent(Event event, Reading reading, Labels labels, long now, long thousandths) {
        long revision = reading.flag() == null ? 0 : reading.flag().revision();
        add(new Key(Labels.sendable(event.name()), labels, user(reading.context()), revision, 0,
                encode(event.metadata()), serials.incrementAndGet()), now, thousandths);
    }

    void writeTo(ReportWriter writer) {
        List<Key> keys = new ArrayList<>(rows.keySet());
        keys.sort(Comparator.comparingLong(Key::serial));
        for (Key key : keys) {
            Total total = take(key);
            if (total != null) {
                writer.add("events", total.complete(key.row()), 0);
            }
        }
        writer.set("events_dropped", dropped.getAndSet(0));
    }

    private void add(Key key, long now, long thousandths) {
        rows.compute(key, (same, old) -> {
            Total total = old;
            if (old == null && rows.size() + outbox.rows() < ROWS_MAX && bytes.get() + outbox.bytes() < BYTES_MAX) {
                bytes.addAndGet(key.size());
                total = new Total();
            }
            if (total == null || !total.add(now, thousandths)) {
                dropped.incrementAndGet();
            }
            return total;
        });
    }

    private Total take(Key key) {
        Total total = rows.remove(key);
        bytes.addAndGet(total == null ? 0 : -key.size());
        return total;
    }

    private static String user(EvaluationContext context) {
        return Labels.isSendable(context.getTargetingKey()) ? context.getTargetingKey() : "";
    }

    /** Returns an empty text for metadata that a node would not keep. */
    private static String encode(Map<String, ?> metadata) {
        try {
            String text = metadata.isEmpty() ? "" : Json.writeStrictly(Natives.toJson(metadata), METADATA_LEVELS_MAX);
            return Text.fits(text, METADATA_BYTES_MAX) ? text : "";
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Only evaluations add up, so each other event has its own serial number. */
    private record Key(
            String name, Labels labels, String user, long revision, long phase, String metadata, long serial) {
        int size() {
            return ROW_BYTES + name.length() + labels.length() + user.length() + metadata.length();
        }

        Map<String, Object> row() {
            return labels.row("name", name, "user", user, "revision", revision == 0 ? null : revision,
                    "phase", phase == 0 ? null : phase, "metadata", metadata.isEmpty() ? null : new Json.Raw(metadata));
        }
    }
}
