package bandera.internal.json;

import bandera.internal.base.Text;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;

/** Copies an application's values into their JSON forms. */
public final class Natives {
    /** Stands for a value without a JSON form, for a cycle, and for a value above the limits. */
    public static final Object UNREADABLE = new Unreadable();

    private static final int DEPTH_MAX = 64;
    private static final int VALUES_MAX = 1_000_000;
    private static final int ZEROS_MAX = 308;

    private final List<Object> ancestors = new ArrayList<>();
    private int values;

    private Natives() {}

    /** Returns an immutable copy. It never throws. */
    public static Object toJson(Object value) {
        try {
            return new Natives().convert(value);
        } catch (ReflectiveOperationException | RuntimeException e) {
            // Collections and accessors are the application's code.
            return UNREADABLE;
        }
    }

    static Object integer(BigInteger number) {
        return number.bitLength() < Long.SIZE ? Long.valueOf(number.longValue()) : number;
    }

    private Object convert(Object value) throws ReflectiveOperationException {
        values++;
        Text.require(values <= VALUES_MAX, "too many values");
        if (value == null || value instanceof String || value instanceof Boolean || value == UNREADABLE) {
            return value;
        } else if (value instanceof Number number) {
            return number(number);
        }
        String text = text(value);
        if (text != null) {
            return text;
        } else if (ancestors.size() == DEPTH_MAX || ancestors.stream().anyMatch(ancestor -> ancestor == value)) {
            return UNREADABLE;
        }
        ancestors.add(value);
        Object copy = container(value);
        ancestors.remove(ancestors.size() - 1);
        return copy;
    }

    private static Object number(Number number) {
        if (number instanceof Long || number instanceof Double) {
            return number;
        } else if (number instanceof Integer || number instanceof Short || number instanceof Byte) {
            return number.longValue();
        } else if (number instanceof Float) {
            // 0.1f means 0.1, as in JSON, and not 0.10000000149011612.
            return Double.valueOf(number.toString());
        } else if (number instanceof BigDecimal decimal && decimal.scale() < 0 && decimal.scale() >= -ZEROS_MAX) {
            // stripTrailingZeros gives an ID that ends in 0 an exponent, and a double would round it.
            return integer(decimal.toBigInteger());
        }
        // An ID from a decimal column can end in ".00", and must keep all its digits.
        return Json.parse(number.toString().replaceFirst("\\.0+$", ""));
    }

    private static String text(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name();
        } else if (value instanceof Instant || value instanceof OffsetDateTime || value instanceof ZonedDateTime) {
            return time(Instant.from((TemporalAccessor) value).toEpochMilli());
        } else if (value instanceof Date date) {
            return time(date.getTime());
        } else if (value instanceof Locale locale) {
            return locale.toLanguageTag();
        } else if (value instanceof InetAddress address) {
            return address.getHostAddress();
        } else if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        }
        boolean textual = value instanceof CharSequence || value instanceof Character || value instanceof UUID
                || value instanceof URI || value instanceof LocalDate;
        return textual ? value.toString() : null;
    }

    private static String time(long millis) {
        String text = Instant.ofEpochMilli(millis).toString();
        return millis % 1_000 == 0 ? text.replace("Z", ".000Z") : text;
    }

    private Object container(Object value) throws ReflectiveOperationException {
        List<Object> elements = new ArrayList<>();
        if (value instanceof Optional<?> optional) {
            return convert(optional.orElse(null));
        } else if (value instanceof OptionalInt optional) {
            return optional.isPresent() ? number(optional.getAsInt()) : null;
        } else if (value instanceof OptionalLong optional) {
            return optional.isPresent() ? number(optional.getAsLong()) : null;
        } else if (value instanceof OptionalDouble optional) {
            return optional.isPresent() ? number(optional.getAsDouble()) : null;
        } else if (value instanceof Collection<?> collection) {
            for (Object element : collection) {
                elements.add(convert(element));
            }
        } else if (value.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(value); i++) {
                elements.add(convert(Array.get(value, i)));
            }
        } else {
            return object(value);
        }
        return Collections.unmodifiableList(elements);
    }

    private Object object(Object value) throws ReflectiveOperationException {
        Map<String, Object> members = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                members.put(String.valueOf(convert(entry.getKey())), convert(entry.getValue()));
            }
        } else if (value instanceof Record) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                component.getAccessor().trySetAccessible();
                members.put(component.getName(), convert(component.getAccessor().invoke(value)));
            }
        } else {
            return UNREADABLE;
        }
        return Collections.unmodifiableMap(members);
    }

    private record Unreadable() {}
}
