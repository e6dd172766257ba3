package bandera.internal.evaluation;

import java.util.List;

/** Compares one value of a context with the values of a clause. */
interface Comparison {
    Verdict test(Evaluation evaluation, Object value);

    /** Compares an attribute, which can be missing or a list. */
    default Verdict testAny(Evaluation evaluation, Reference attribute) {
        Object value = attribute.read(evaluation);
        if (!(value instanceof List<?> list)) {
            return test(evaluation, value);
        }
        Verdict verdict = list.isEmpty() ? Verdict.FAILS : Verdict.UNDECIDED;
        for (int i = 0; i < list.size() && verdict != Verdict.HOLDS; i++) {
            verdict = verdict.or(test(evaluation, evaluation.accept(list.get(i), attribute.name())));
        }
        return verdict;
    }
}
