package bandera.internal.evaluation;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads times. The parsers of java.time accept other forms than the specification. */
final class Times {
    private static final double FIRST = -62_167_219_200_000.0;
    private static final double LAST = 253_402_300_799_999.0;
    private static final String HOUR_MINUTE = "([01]\\d|2[0-3]):([0-5]\\d)";
    private static final Pattern FORM = Pattern.compile("(\\d{4})-(0[1-9]|1[0-2])-(\\d\\d)(?:[Tt ]" + HOUR_MINUTE
            + ":([0-5]\\d|60)(?:\\.(\\d)(\\d)?(\\d)?\\d*+)?(?:[Zz]|([+-])" + HOUR_MINUTE + "))?");

    private Times() {}

    /** Returns milliseconds since 1970, or NaN. */
    static double of(Object value) {
        double time = value instanceof String text ? parse(text) : Math.floor(Values.number(value, false));
        return time >= FIRST && time <= LAST ? time : Double.NaN;
    }

    private static double parse(String text) {
        Matcher m = FORM.matcher(text);
        if (!m.matches() || !YearMonth.of(part(m, 1), part(m, 2)).isValidDay(part(m, 3))) {
            return Double.NaN;
        }
        long days = LocalDate.of(part(m, 1), part(m, 2), part(m, 3)).toEpochDay();
        int offset = ("-".equals(m.group(10)) ? -1 : 1) * (part(m, 11) * 60 + part(m, 12));
        long seconds = ((days * 24 + part(m, 4)) * 60 + part(m, 5) - offset) * 60 + part(m, 6);
        return seconds * 1_000 + part(m, 7) * 100 + part(m, 8) * 10 + part(m, 9);
    }

    private static int part(Matcher m, int group) {
        return m.start(group) < 0 ? 0 : Integer.parseInt(m.group(group));
    }
}
