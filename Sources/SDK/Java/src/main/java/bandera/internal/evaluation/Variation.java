package bandera.internal.evaluation;

/** A named value. A number is also kept as each type that it fits, so that getters box nothing. */
public record Variation(String name, Object value, Long whole, Double real) {
    static Variation of(String name, Object value) {
        if (!(value instanceof Number number)) {
            return new Variation(name, value, null, null);
        }
        double real = number.doubleValue();
        return new Variation(name, value, Values.fitsLong(real) ? Long.valueOf((long) real) : null, real);
    }
}
