package bandera.internal.json;

import bandera.internal.base.Text;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads and writes JSON as unmodifiable maps and lists, strings, Booleans, numbers and null. */
public final class Json {
    static final int DEPTH_MAX = 256;

    private final StringBuilder out = new StringBuilder();
    private final boolean strict;

    private Json(boolean strict) {
        this.strict = strict;
    }

    /** Parses a text. An integer is a {@code Long} or a {@code BigInteger}, and another number a {@code Double}. */
    public static Object parse(String text) {
        return new Parser(text).document();
    }

    /** Writes a value, and rejects one without a JSON form. */
    public static String write(Object value) {
        return new Json(false).value(value, DEPTH_MAX).toString();
    }

    /** Writes an application's value for a node, which rejects invalid Unicode and deep nesting. */
    public static String writeStrictly(Object value, int levels) {
        return new Json(true).value(value, levels).toString();
    }

    /** Returns a modifiable object of alternating names and values. It omits null and empty strings. */
    public static Map<String, Object> object(Object... pairs) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i + 1] != null && !"".equals(pairs[i + 1])) {
                members.put((String) pairs[i], pairs[i + 1]);
            }
        }
        return members;
    }

    private StringBuilder value(Object value, int levels) {
        if (value instanceof String || value instanceof Enum) {
            return string(value.toString());
        } else if (value instanceof Raw raw) {
            return out.append(raw.text());
        } else if (value instanceof Map<?, ?> members && levels > 0) {
            out.append('{');
            for (Map.Entry<?, ?> member : members.entrySet()) {
                string(member.getKey().toString()).append(':');
                value(member.getValue(), levels - 1).append(',');
            }
            return end(members.isEmpty(), '}');
        } else if (value instanceof Collection<?> elements && levels > 0) {
            out.append('[');
            for (Object element : elements) {
                value(element, levels - 1).append(',');
            }
            return end(elements.isEmpty(), ']');
        }
        boolean finite = value instanceof Number number && Double.isFinite(number.doubleValue());
        Text.require(value == null || value instanceof Boolean || finite, "a value has no JSON form, or is too deep");
        return out.append(value);
    }

    private StringBuilder end(boolean empty, char bracket) {
        out.setLength(out.length() - (empty ? 0 : 1));
        return out.append(bracket);
    }

    private StringBuilder string(String text) {
        boolean valid = Text.isValid(text);
        Text.require(valid || !strict, "a string is not valid Unicode");
        out.append('"');
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append(text, start, i).append('\\');
                start = i;
            } else if (c < ' ' || c == 0x2028 || c == 0x2029 || !valid && Character.isSurrogate(c)) {
                out.append(text, start, i).append("\\u").append(HexFormat.of().toHexDigits(c));
                start = i + 1;
            }
        }
        return out.append(text.substring(start)).append('"');
    }

    /** A value that is already encoded. */
    public record Raw(String text) {}
}
