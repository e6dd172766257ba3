package bandera;

import bandera.internal.evaluation.ValueType;
import bandera.internal.json.Json;
import java.util.Objects;

/** The key, the type and the default of a flag. {@code bandera flag types --language java} declares all flags. */
public final class Flag<T> {
    private final String key;
    private final T defaultValue;
    private final ValueType<T> type;

    private Flag(String key, T defaultValue, ValueType<T> type) {
        this.key = Objects.requireNonNull(key);
        this.defaultValue = defaultValue;
        this.type = type;
    }

    /** Declares a Boolean flag. */
    public static Flag<Boolean> ofBoolean(String key, boolean defaultValue) {
        return new Flag<>(key, defaultValue, ValueType.BOOLEAN);
    }

    /** Declares a string flag. */
    public static Flag<String> ofString(String key, String defaultValue) {
        return new Flag<>(key, defaultValue, ValueType.STRING);
    }

    /** Declares a flag with whole numbers. */
    public static Flag<Long> ofLong(String key, long defaultValue) {
        return new Flag<>(key, defaultValue, ValueType.LONG);
    }

    /** Declares a number flag. */
    public static Flag<Double> ofDouble(String key, double defaultValue) {
        return new Flag<>(key, defaultValue, ValueType.DOUBLE);
    }

    /**
     * Declares a flag with objects or lists.
     *
     * @throws IllegalArgumentException if the default is not valid JSON
     */
    public static Flag<Object> ofJson(String key, String json) {
        return new Flag<>(key, Json.parse(json), ValueType.OBJECT);
    }

    /** Returns the flag's key. */
    public String key() {
        return key;
    }

    /** Returns the value of an evaluation that fails. */
    public T defaultValue() {
        return defaultValue;
    }

    ValueType<T> type() {
        return type;
    }

    @Override
    public String toString() {
        return key;
    }
}
