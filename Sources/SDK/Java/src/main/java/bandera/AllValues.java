package bandera;

import bandera.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The results of all client-side flags for one user at one revision, sorted by key. */
public record AllValues(long revision, List<Details<Object>> flags) {
    /** Returns an OFREP bulk response, from which the browser SDKs can start. It is safe in a script element. */
    public String toJson() {
        List<Object> rows = new ArrayList<>();
        for (Details<Object> flag : flags) {
            Map<String, Object> row = Json.object("key", flag.key(), "errorCode", flag.errorCode());
            if (flag.errorCode() == null) {
                row.put("value", flag.value());
                row.put("reason", flag.reason());
                row.put("variant", flag.variant());
            }
            rows.add(row);
        }
        return Json.write(Map.of("flags", rows))
                .replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
    }
}
