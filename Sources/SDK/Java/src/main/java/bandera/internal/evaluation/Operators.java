package bandera.internal.evaluation;

import bandera.internal.base.Text;
import bandera.internal.json.Document;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;

/** Compiles the operator and the values of a clause. */
final class Operators {
    private static final int SCANNED_BYTES_MAX = 8_192;
    private static final int WORK_PER_STEP = 4_096;
    private static final int OVERLONG_STEPS = 1_001;

    private Operators() {}

    /** Returns null if the operator is unknown, or can use none of the values. */
    static Comparison compile(Document clause, Definition owner) {
        List<?> values = clause.list("values");
        Texts texts = new Texts(clause.is("lenient"), clause.is("ignore_case"));
        return switch (clause.text("operator")) {
            case "in" -> equality(values, texts);
            case "starts_with" -> anyOf(usable(values, texts::read), texts::read, String::startsWith);
            case "ends_with" -> anyOf(usable(values, texts::read), texts::read, String::endsWith);
            case "contains" -> limited(anyOf(usable(values, texts::read), texts::read, String::contains));
            case "matches" -> patterns(clause, owner);
            case "before" -> ordered(values, Times::of, Times::of, relation("less"));
            case "after" -> ordered(values, Times::of, Times::of, relation("greater"));
            case "cidr" -> anyOf(usable(values, Network::of), Network::address, (ip, network) -> network.contains(ip));
            case "position" -> anyOf(usable(values, Range::of), Values::unit, (unit, range) -> range.contains(unit));
            default -> relational(clause.text("operator"), values, texts.lenient);
        };
    }

    static <T> List<T> usable(List<?> values, Function<Object, T> read) {
        return values.stream().map(read).filter(Objects::nonNull).toList();
    }

    private static Comparison relational(String operator, List<?> values, boolean lenient) {
        IntPredicate relation = relation(operator.substring(operator.indexOf('_') + 1));
        if (relation != null && operator.startsWith("number_")) {
            return ordered(values, v -> Values.number(v, false), v -> Values.number(v, lenient), relation);
        } else if (relation != null && operator.startsWith("semver_")) {
            Function<Object, Version> read = value -> Version.of(value, lenient);
            return anyOf(usable(values, read), read, (version, bound) -> relation.test(version.compare(bound)));
        }
        return null;
    }

    private static IntPredicate relation(String name) {
        return switch (name) {
            case "equal" -> order -> order == 0;
            case "less" -> order -> order < 0;
            case "less_or_equal" -> order -> order <= 0;
            case "greater" -> order -> order > 0;
            case "greater_or_equal" -> order -> order >= 0;
            default -> null;
        };
    }

    private static <S, T> Comparison anyOf(List<T> operands, Function<Object, S> read, BiPredicate<S, T> holds) {
        return operands.isEmpty() ? null : (evaluation, value) -> {
            S subject = read.apply(value);
            if (subject == null) {
                return Verdict.UNDECIDED;
            }
            for (T operand : operands) {
                if (holds.test(subject, operand)) {
                    return Verdict.HOLDS;
                }
            }
            return Verdict.FAILS;
        };
    }

    private static Comparison ordered(
            List<?> values, ToDoubleFunction<Object> readBound, ToDoubleFunction<Object> read, IntPredicate relation) {
        double[] bounds = values.stream().mapToDouble(readBound).filter(Double::isFinite).toArray();
        return bounds.length == 0 ? null : (evaluation, value) -> {
            double subject = read.applyAsDouble(value);
            if (Double.isNaN(subject)) {
                return Verdict.UNDECIDED;
            }
            for (double bound : bounds) {
                if (relation.test(Double.compare(subject, bound))) {
                    return Verdict.HOLDS;
                }
            }
            return Verdict.FAILS;
        };
    }

    private static Comparison limited(Comparison scan) {
        return scan == null ? null : (evaluation, value) -> {
            boolean overlong = value instanceof String text && !Text.fits(text, SCANNED_BYTES_MAX);
            return overlong ? Verdict.UNKNOWN : scan.test(evaluation, value);
        };
    }

    private static Comparison equality(List<?> values, Texts texts) {
        Set<Object> members = new HashSet<>(usable(values, texts::readScalar));
        double[] numbers = values.stream().filter(value -> value instanceof Number && !texts.lenient)
                .mapToDouble(value -> Values.number(value, false)).filter(Double::isFinite).sorted().toArray();
        return members.isEmpty() && numbers.length == 0 ? null : (evaluation, value) -> {
            Object scalar = texts.readScalar(value);
            boolean found = members.contains(scalar);
            if (found || scalar != null && numbers.length == 0) {
                return Verdict.of(found);
            }
            double number = Values.number(value, false);
            return scalar == null && Double.isNaN(number)
                    ? Verdict.UNDECIDED : Verdict.of(Arrays.binarySearch(numbers, number) >= 0);
        };
    }

    private static Comparison patterns(Document clause, Definition owner) {
        List<?> sources = clause.list("programs");
        List<Program> programs = new ArrayList<>();
        for (int i = 0; i < clause.list("values").size(); i++) {
            if (clause.list("values").get(i) instanceof String) {
                programs.add(i < sources.size() ? Program.of(sources.get(i)) : null);
            }
        }
        owner.lacksProgram |= programs.contains(null);
        boolean lenient = clause.is("lenient");
        return programs.isEmpty() ? null : (evaluation, value) -> {
            String text = Values.text(value, lenient);
            return text == null ? Verdict.UNDECIDED : match(evaluation, programs, text);
        };
    }

    private static Verdict match(Evaluation evaluation, List<Program> programs, String text) {
        int bytes = Text.bytes(text);
        boolean overlong = bytes > SCANNED_BYTES_MAX;
        for (Program program : programs) {
            if (program == null) {
                evaluation.abort(Failure.PROGRAM_MISSING);
                return Verdict.UNKNOWN;
            }
            if (!evaluation.spend(overlong ? OVERLONG_STEPS : 1 + bytes * program.code().length / WORK_PER_STEP)) {
                return Verdict.UNKNOWN;
            } else if (!overlong && program.matches(text)) {
                return Verdict.HOLDS;
            }
        }
        return overlong ? Verdict.UNKNOWN : Verdict.FAILS;
    }

    private record Texts(boolean lenient, boolean ignoresCase) {
        String read(Object value) {
            String text = Values.text(value, lenient);
            return text != null && ignoresCase ? Values.fold(text) : text;
        }

        Object readScalar(Object value) {
            return value instanceof Boolean && !lenient ? value : read(value);
        }
    }

    private record Range(Hashing hashing, int from, int to) {
        static Range of(Object value) {
            try {
                Document d = Document.of(value);
                Hashing hashing = Hashing.of(d.object("hashing"));
                double from = d.number("from");
                double to = d.has("to") ? d.number("to") : 100;
                boolean valid = hashing.bucket("") >= 0 && Math.min(from, to) >= 0 && Math.max(from, to) <= 100;
                return valid ? new Range(hashing, Hashing.buckets(from), Hashing.buckets(to)) : null;
            } catch (IllegalArgumentException e) {
                return null;
            }
        }

        boolean contains(String unit) {
            int bucket = hashing.bucket(unit);
            return from <= bucket && bucket < to;
        }
    }
}
