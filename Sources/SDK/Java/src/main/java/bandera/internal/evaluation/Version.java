package bandera.internal.evaluation;

import bandera.internal.base.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A semantic version: three numbers, and the identifiers of a prerelease. Numbers can have any size. */
record Version(List<String> parts) {
    private static final int BYTES_MAX = 256;
    private static final String IDENTIFIERS = "[0-9A-Za-z-]++(?:\\.[0-9A-Za-z-]++)*+";
    private static final Pattern FORM = Pattern.compile(
            "([vV])?(\\d++)(?:\\.(\\d++))?+(?:\\.(\\d++))?+(?:-(" + IDENTIFIERS + "))?(?:\\+" + IDENTIFIERS + ")?");

    /** Returns null for a value that is no version. */
    static Version of(Object value, boolean lenient) {
        String text = Values.text(value, lenient);
        Matcher m = FORM.matcher(text == null || text.length() > BYTES_MAX ? "" : text);
        if (!m.matches() || !lenient && (m.start(1) >= 0 || m.start(4) < 0)) {
            return null;
        }
        List<String> parts = new ArrayList<>(List.of(m.group(2), Text.or(m.group(3), "0"), Text.or(m.group(4), "0")));
        if (m.start(5) >= 0) {
            Collections.addAll(parts, m.group(5).split("\\."));
        }
        for (String part : parts) {
            if (part.length() > 1 && part.charAt(0) == '0' && rank(part) <= BYTES_MAX) {
                return null;
            }
        }
        return new Version(parts);
    }

    int compare(Version other) {
        int shared = Math.min(parts.size(), other.parts.size());
        for (int i = 0; i < shared; i++) {
            String a = parts.get(i);
            String b = other.parts.get(i);
            if (!a.equals(b)) {
                return rank(a) == rank(b) ? a.compareTo(b) : rank(a) - rank(b);
            }
        }
        // A release follows its prereleases.
        return (shared == 3 ? -1 : 1) * (parts.size() - other.parts.size());
    }

    /** Orders numbers by their length, and words after all numbers. */
    private static int rank(String part) {
        for (int i = 0; i < part.length(); i++) {
            if (!Character.isDigit(part.charAt(i))) {
                return BYTES_MAX + 1;
            }
        }
        return part.length();
    }
}
