package bandera.internal.usage;

import bandera.internal.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds up events between two reports, in bounded memory. It is not thread-safe. */
final class Buffer {
    private static final int USAGE_MAX = 16_384;
    private static final int USERS_MAX = 65_536;
    private static final int OBSERVATIONS_MAX = 131_072;
    private static final int CHARACTERS_MAX = 8 << 20;
    // So many keys fit into a report even if every byte needs an escape.
    private static final int ROW_KEYS_MAX = 128;

    final long start;

    private final Losses losses;
    private final Map<Labels, Usage> usage = new HashMap<>();
    // In the order of arrival, so that a full outbox cuts all arms alike.
    private final Map<Observation, Total> observations = new LinkedHashMap<>();
    private int users;
    private int characters;

    Buffer(long start, Losses losses) {
        this.start = start;
        this.losses = losses;
    }

    void count(Labels labels, String user, Counter counter, long thousandths) {
        Usage row = usage.get(labels);
        row = row == null ? addUsage(labels) : row;
        if (row == null || row.sums[counter.ordinal()] + thousandths > Total.SUM_MAX) {
            losses.add(1);
            return;
        }
        row.counts[counter.ordinal()]++;
        row.sums[counter.ordinal()] += thousandths;
        if (user.isEmpty() || row.users.contains(user) || !Labels.isSendable(user)) {
            return;
        }
        if (users < USERS_MAX && reserve(user.length())) {
            row.users.add(user);
            users++;
        } else {
            losses.add(1);
        }
    }

    void observe(Observation observation, long now, long thousandths) {
        Observation key = observation;
        for (Total total = observations.get(key); total != null; total = observations.get(key)) {
            if (total.add(now, thousandths)) {
                return;
            }
            key = key.continued();
        }
        if (observations.size() < OBSERVATIONS_MAX && Labels.isSendable(key.unit())
                && reserve(key.unit().length() + key.labels().length())) {
            observations.computeIfAbsent(key, absent -> new Total()).add(now, thousandths);
        } else {
            losses.add(key, 1);
        }
    }

    /** Returns whether the buffer cannot wait for the periodic report. */
    boolean isUrgent(boolean delivering) {
        return observations.size() > (delivering ? 0 : OBSERVATIONS_MAX / 4) || usage.size() > USAGE_MAX / 4
                || users > USERS_MAX / 4 || characters > CHARACTERS_MAX / 4;
    }

    void writeTo(ReportWriter writer) {
        Map<List<String>, List<String>> usersByVariant = new HashMap<>();
        usage.forEach((labels, row) -> {
            long events = Arrays.stream(row.counts).sum();
            if (writer.hasRoom()) {
                writer.add("usage", labels.row("counts", row.toJson()), events);
            } else {
                losses.add(events);
            }
            List<String> variant = List.of(labels.flag(), Labels.sendable(labels.variant()));
            usersByVariant.computeIfAbsent(variant, absent -> new ArrayList<>()).addAll(row.users);
        });
        observations.forEach((key, total) -> {
            if (writer.hasRoom()) {
                var row = key.labels().row("phase", key.phase(), "unit", key.unit(), key.kind(), key.detail());
                writer.add("observations", total.complete(row), total.count);
            } else {
                losses.add(key, total.count);
            }
        });
        usersByVariant.forEach((variant, keys) -> writeUsers(writer, variant.get(0), variant.get(1), keys));
    }

    private void writeUsers(ReportWriter writer, String flag, String variant, List<String> keys) {
        for (int i = 0; i < keys.size(); i += ROW_KEYS_MAX) {
            List<String> part = keys.subList(i, Math.min(keys.size(), i + ROW_KEYS_MAX));
            if (writer.hasRoomForKeys()) {
                writer.add("users", Json.object("flag", flag, "variant", variant, "keys", part), 0);
            } else {
                losses.add(part.size());
            }
        }
    }

    /** Above the limit, there is still room to count by flag and variant alone. */
    private Usage addUsage(Labels labels) {
        String others = Labels.OTHERS;
        Labels key = usage.size() < USAGE_MAX && reserve(labels.length())
                ? labels : new Labels(labels.flag(), labels.variant(), others, others, others, others);
        return usage.size() < 2 * USAGE_MAX ? usage.computeIfAbsent(key, absent -> new Usage()) : usage.get(key);
    }

    private boolean reserve(int length) {
        boolean hasRoom = characters < CHARACTERS_MAX;
        characters += hasRoom ? length : 0;
        return hasRoom;
    }

    private static final class Usage {
        private final long[] counts = new long[Counter.ALL.size()];
        private final long[] sums = new long[Counter.ALL.size()];
        private final Set<String> users = new HashSet<>();

        Map<String, Object> toJson() {
            Map<String, Object> json = Json.object();
            for (Counter counter : Counter.ALL) {
                if (counts[counter.ordinal()] > 0) {
                    json.put(counter.countName, counts[counter.ordinal()]);
                }
                if (sums[counter.ordinal()] > 0) {
                    json.put(counter.sumName, sums[counter.ordinal()]);
                }
            }
            return json;
        }
    }
}
