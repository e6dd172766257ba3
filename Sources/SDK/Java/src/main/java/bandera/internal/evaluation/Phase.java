package bandera.internal.evaluation;

import bandera.internal.json.Document;
import java.util.List;
import java.util.Set;

/** The period in which an experiment or a guarded release measures a flag. The arms are variations. */
public record Phase(
        long id, boolean isRelease, boolean hasWindow, Set<String> events, Set<String> percentiles, List<String> arms) {
    static Phase of(Document flag) {
        Document d = flag.object("phase");
        long release = flag.integer("release");
        return new Phase(d.integer("id"), release != 0 && release == d.integer("experiment"),
                d.number("window_seconds") > 0, Set.copyOf(d.texts("events")), Set.copyOf(d.texts("percentile_events")),
                flag.map("weights", weight -> weight.text("variation")));
    }
}
