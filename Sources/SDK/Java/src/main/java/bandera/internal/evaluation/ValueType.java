package bandera.internal.evaluation;

import java.util.List;
import java.util.Map;

/** The type of a getter. */
public interface ValueType<T> {
    /** Booleans. */
    ValueType<Boolean> BOOLEAN = v -> v.value() instanceof Boolean value ? value : null;
    /** Strings. */
    ValueType<String> STRING = v -> v.value() instanceof String value ? value : null;
    /** Whole numbers. */
    ValueType<Long> LONG = Variation::whole;
    /** All numbers. */
    ValueType<Double> DOUBLE = Variation::real;
    /** Objects and lists. */
    ValueType<Object> OBJECT = v -> v.value() instanceof Map || v.value() instanceof List ? v.value() : null;
    /** All values. */
    ValueType<Object> ANY = Variation::value;

    /** Returns the value of a variation, or null if it has another type. */
    T read(Variation variation);
}
