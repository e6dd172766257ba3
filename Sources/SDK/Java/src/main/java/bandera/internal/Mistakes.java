package bandera.internal;

import bandera.internal.evaluation.Failure;
import bandera.internal.json.Json;
import bandera.internal.state.Notifier;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs wrong calls, once for each flag and cause. */
final class Mistakes {
    private static final int LOGGED_MAX = 1_000;

    private final Notifier notifier;
    private final Set<Map.Entry<String, Object>> logged = ConcurrentHashMap.newKeySet();

    Mistakes(Notifier notifier) {
        this.notifier = notifier;
    }

    void failed(String key, Failure failure) {
        if (failure.fix() != null && isNew(key, failure.code())) {
            notifier.warn("flag " + Json.write(key) + " returns your default (" + failure.code() + "): "
                    + failure.message() + "; " + failure.fix());
        }
    }

    void unreadable(String key, String attribute) {
        if (isNew(key, attribute)) {
            notifier.warn("flag " + Json.write(key) + " cannot read the attribute " + Json.write(attribute)
                    + "; pass strings, numbers, Booleans, times with a zone, "
                    + "collections, maps or records, without cycles");
        }
    }

    private boolean isNew(String key, Object cause) {
        return logged.size() < LOGGED_MAX && logged.add(Map.entry(key, cause));
    }
}
