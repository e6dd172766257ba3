package bandera.internal.evaluation;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The conversions of the specification. Each returns null or NaN for a value that it cannot use. */
public final class Values {
    private static final long EXACT_MAX = 1L << 53;
    private static final Pattern LONG_NUMBER = Pattern.compile("-?[1-9][0-9]{15,308}");
    private static final Pattern DECIMAL = Pattern.compile("[+-]?([0-9]++\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)?");

    private Values() {}

    /** Returns the text of a context's field. */
    public static String fieldText(Object json) {
        return text(isLongInteger(json) ? json.toString() : json, true);
    }

    static boolean isLongInteger(Object json) {
        return json instanceof Long number && (number >= EXACT_MAX || number <= -EXACT_MAX)
                || json instanceof BigInteger;
    }

    static boolean fitsLong(double number) {
        return number == Math.rint(number) && number >= -0x1p63 && number < 0x1p63;
    }

    static String text(Object value, boolean lenient) {
        if (value instanceof String || lenient && value instanceof Boolean) {
            return value.toString();
        }
        return lenient && value instanceof Number number ? numberText(number.doubleValue()) : null;
    }

    static String unit(Object value) {
        if (value instanceof Number number) {
            double real = number.doubleValue();
            return fitsLong(real) && Math.abs(real) <= EXACT_MAX ? Long.toString((long) real) : null;
        }
        return value instanceof String text && !text.isEmpty() ? text : null;
    }

    static double number(Object value, boolean lenient) {
        double result = Double.NaN;
        if (value instanceof Number number) {
            result = number.doubleValue();
        } else if (value instanceof String text) {
            if (lenient && text.length() <= 256 && DECIMAL.matcher(text).matches()
                    || LONG_NUMBER.matcher(text).matches() && Math.abs(Double.parseDouble(text)) >= EXACT_MAX) {
                result = Double.parseDouble(text);
            }
        }
        // Adding zero turns -0 into 0, which the JDK's comparisons tell apart.
        return Double.isFinite(result) ? result + 0.0 : Double.NaN;
    }

    /** Folds the case by the shared table. */
    static String fold(String text) {
        StringBuilder folded = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            folded.appendCodePoint(fold(text.codePointAt(i)));
        }
        return folded.toString();
    }

    private static int fold(int c) {
        for (int[] row : CaseFoldingTable.ROWS) {
            if (c <= row[1]) {
                return c >= row[0] && (c - row[0]) % row[2] == 0 ? c + row[3] : c;
            }
        }
        return c;
    }

    private static String numberText(double number) {
        double magnitude = Math.abs(number);
        if (!Double.isFinite(number)) {
            return null;
        } else if (magnitude <= EXACT_MAX && fitsLong(number)) {
            return (long) number + (magnitude == EXACT_MAX ? ".0" : "");
        }
        BigDecimal decimal = shortest(number).stripTrailingZeros();
        if (magnitude >= 0.0001 && magnitude < EXACT_MAX) {
            return decimal.toPlainString();
        }
        int exponent = decimal.precision() - decimal.scale() - 1;
        return decimal.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    // Double.toString has surplus digits for some numbers, such as 2e23 before Java 19.
    private static BigDecimal shortest(double number) {
        BigDecimal exact = new BigDecimal(number);
        for (int digits = 1; digits <= 17; digits++) {
            // Above a power of two, the gap to the next double is wider than below it.
            for (RoundingMode mode : List.of(RoundingMode.HALF_EVEN, RoundingMode.UP)) {
                BigDecimal rounded = exact.round(new MathContext(digits, mode));
                if (rounded.doubleValue() == number) {
                    return rounded;
                }
            }
        }
        return exact;
    }
}
