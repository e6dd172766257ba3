package bandera.internal.usage;

import java.util.List;
import java.util.Locale;

/** The built-in events, with the names of their count and their sum in a report. */
enum Counter {
    EVALUATION("evaluations", null, 0),
    VIEW("views", null, 0),
    CLICK("clicks", null, 0),
    ERROR("errors", null, 0),
    CONVERSION("conversions", null, 0),
    LATENCY("latencies", "latency_microseconds", 30 * 86_400_000.0),
    FEEDBACK("feedbacks", "feedback_thousandths", 5);

    static final List<Counter> ALL = List.of(values());

    final String event = name().toLowerCase(Locale.ROOT);
    final String countName;
    final String sumName;
    final double valueMax;

    Counter(String countName, String sumName, double valueMax) {
        this.countName = countName;
        this.sumName = sumName;
        this.valueMax = valueMax;
    }

    /** Returns null for an event of the application. */
    static Counter of(String event) {
        for (Counter counter : ALL) {
            if (counter.event.equals(event)) {
                return counter;
            }
        }
        return null;
    }
}
