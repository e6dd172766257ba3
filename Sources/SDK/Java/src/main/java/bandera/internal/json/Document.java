package bandera.internal.json;

import bandera.internal.base.Text;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A JSON object. A missing or null member is empty; one of another type is an {@link IllegalArgumentException}. */
public record Document(Map<String, Object> members) {
    /** Wraps a parsed object. */
    @SuppressWarnings("unchecked")
    public static Document of(Object json) {
        Text.require(json instanceof Map, "a JSON object is expected");
        return new Document((Map<String, Object>) json);
    }

    /** Parses an object. */
    public static Document parse(String text) {
        return of(Json.parse(text));
    }

    /** Returns a member of any type, or null. */
    public Object get(String name) {
        return members.get(name);
    }

    /** Returns whether a member is present and not null. */
    public boolean has(String name) {
        return get(name) != null;
    }

    /** Returns a string. */
    public String text(String name) {
        return as(name, get(name), String.class, "");
    }

    /** Returns a Boolean. */
    public boolean is(String name) {
        return as(name, get(name), Boolean.class, false);
    }

    /** Returns a number. */
    public double number(String name) {
        return as(name, get(name), Number.class, 0).doubleValue();
    }

    /** Returns a number as a 64-bit integer, and rejects one that would overflow. */
    public long integer(String name) {
        Number number = as(name, get(name), Number.class, 0L);
        // The ID of a node is unsigned, and keeps its bits.
        boolean unsigned = number instanceof BigInteger big && big.signum() > 0 && big.bitLength() == Long.SIZE;
        if (!unsigned && !(number instanceof Long) && Math.abs(number.doubleValue()) >= 0x1p63) {
            throw new IllegalArgumentException(name + " is out of range");
        }
        return number.longValue();
    }

    /** Returns an object. */
    public Document object(String name) {
        return of(as(name, get(name), Map.class, Map.of()));
    }

    /** Returns a list. */
    public List<?> list(String name) {
        return as(name, get(name), List.class, List.of());
    }

    /** Returns a modifiable list of strings. */
    public List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        for (Object element : list(name)) {
            texts.add(as(name, element, String.class, ""));
        }
        return texts;
    }

    /** Converts a list of objects. */
    public <T> List<T> map(String name, Function<Document, T> convert) {
        List<T> results = new ArrayList<>(list(name).size());
        for (Object element : list(name)) {
            results.add(convert.apply(of(as(name, element, Map.class, Map.of()))));
        }
        return results;
    }

    /** Returns a list of objects. */
    public List<Document> objects(String name) {
        return map(name, Function.identity());
    }

    private static <T> T as(String name, Object value, Class<T> type, T empty) {
        if (value != null && !type.isInstance(value)) {
            throw new IllegalArgumentException(name + " has the wrong type");
        }
        return value == null ? empty : type.cast(value);
    }
}
