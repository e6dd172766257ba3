package bandera.internal.json;

import bandera.internal.base.Text;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A strict parser of RFC 8259. */
final class Parser {
    // The cost of a BigInteger is quadratic.
    private static final int DIGITS_MAX = 4_096;
    private static final int VALUES_MAX = 20_000_000;

    private final String text;
    private int position;
    private int values;

    Parser(String text) {
        this.text = text;
    }

    Object document() {
        Object value = value(0);
        peek();
        expect(position == text.length());
        return value;
    }

    private Object value(int depth) {
        values++;
        Text.require(depth < Json.DEPTH_MAX && values <= VALUES_MAX, "the JSON is too deep or has too many values");
        return switch (peek()) {
            case '{' -> object(depth + 1);
            case '[' -> list(depth + 1);
            case '"' -> string();
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            case 'n' -> word("null", null);
            default -> number();
        };
    }

    private Object object(int depth) {
        position++;
        if (token('}')) {
            return Collections.emptyMap();
        }
        Map<String, Object> members = new LinkedHashMap<>();
        do {
            String name = string();
            expect(token(':'));
            members.put(name, value(depth));
        } while (token(','));
        expect(token('}'));
        return Collections.unmodifiableMap(members);
    }

    private Object list(int depth) {
        position++;
        if (token(']')) {
            return Collections.emptyList();
        }
        List<Object> elements = new ArrayList<>();
        do {
            elements.add(value(depth));
        } while (token(','));
        expect(token(']'));
        return Collections.unmodifiableList(elements);
    }

    private String string() {
        expect(token('"'));
        StringBuilder escaped = null;
        int start = position;
        for (char c = current(); c != '"'; c = current()) {
            expect(c >= ' ');
            position++;
            if (c == '\\') {
                escaped = escaped == null ? new StringBuilder() : escaped;
                escaped.append(text, start, position - 1).append(escape());
                start = position;
            }
        }
        String rest = text.substring(start, position++);
        return escaped == null ? rest : escaped.append(rest).toString();
    }

    private char escape() {
        if (skip('u')) {
            for (int i = 0; i < 4; i++) {
                expect(HexFormat.isHexDigit(current()));
                position++;
            }
            return (char) HexFormat.fromHexDigits(text, position - 4, position);
        }
        int index = "\"\\/bfnrt".indexOf(current());
        expect(index >= 0);
        position++;
        return "\"\\/\b\f\n\r\t".charAt(index);
    }

    private Object number() {
        int start = position;
        skip('-');
        expect(skip('0') || digits());
        int integerEnd = position;
        expect(!skip('.') || digits());
        if (skip('e') || skip('E')) {
            if (!skip('+')) {
                skip('-');
            }
            expect(digits());
        }
        if (position != integerEnd || position - start > DIGITS_MAX) {
            return Double.valueOf(text.substring(start, position));
        } else if (position - start <= 18) {
            return Long.parseLong(text, start, position, 10);
        }
        return Natives.integer(new BigInteger(text.substring(start, position)));
    }

    private boolean digits() {
        int start = position;
        while (current() >= '0' && current() <= '9') {
            position++;
        }
        return position > start;
    }

    private Object word(String word, Object value) {
        expect(text.startsWith(word, position));
        position += word.length();
        return value;
    }

    private char current() {
        return position < text.length() ? text.charAt(position) : 0;
    }

    private char peek() {
        for (char c = current(); c == ' ' || c == '\n' || c == '\r' || c == '\t'; c = current()) {
            position++;
        }
        return current();
    }

    private boolean token(char c) {
        return peek() == c && skip(c);
    }

    private boolean skip(char c) {
        boolean found = current() == c;
        position += found ? 1 : 0;
        return found;
    }

    private void expect(boolean condition) {
        if (!condition) {
            long line = 1 + text.chars().limit(position).filter(c -> c == '\n').count();
            throw new IllegalArgumentException(text.isBlank() ? "invalid JSON: the text is empty"
                    : "invalid JSON in line " + line + " (JSON allows no comments and no trailing commas)");
        }
    }
}
