package bandera.internal.evaluation;

import bandera.internal.json.Document;
import java.util.List;

/** One condition of a rule. */
final class Clause {
    private static final int SEGMENT_DEPTH_MAX = 8;

    private final Reference attribute;
    private final Comparison comparison;
    private final List<String> segments;
    private final boolean testsExistence;
    private final Verdict wanted;

    Clause(Document d, Definition owner) {
        attribute = Reference.of(d.text("attribute"));
        comparison = Operators.compile(d, owner);
        segments = "segment".equals(d.text("operator"))
                ? Operators.usable(d.list("values"), value -> Values.text(value, false)) : List.of();
        segments.forEach(key -> owner.dependencies.add(new Definition.Name(true, key)));
        testsExistence = "exists".equals(d.text("operator"));
        wanted = Verdict.of(!d.is("negate"));
    }

    /** Checks the clauses of a rule. A flag's rule has depth 0, and stops at a clause that is unknown. */
    static Verdict checkAll(List<Clause> clauses, Evaluation evaluation, int depth) {
        Verdict result = Verdict.HOLDS;
        for (Clause clause : clauses) {
            Verdict verdict = clause.check(evaluation, depth);
            if (verdict == Verdict.UNKNOWN && depth > 0) {
                result = verdict;
            } else if (verdict != clause.wanted) {
                return Verdict.FAILS;
            }
        }
        return result;
    }

    private Verdict check(Evaluation evaluation, int depth) {
        if (comparison != null) {
            return comparison.testAny(evaluation, attribute);
        } else if (testsExistence) {
            return Verdict.of(attribute.read(evaluation) != null);
        } else if (segments.isEmpty() || depth >= SEGMENT_DEPTH_MAX) {
            return Verdict.UNKNOWN;
        }
        Verdict verdict = Verdict.UNDECIDED;
        for (int i = 0; i < segments.size() && verdict != Verdict.HOLDS; i++) {
            if (!evaluation.spend(1)) {
                return Verdict.UNKNOWN;
            }
            Segment segment = evaluation.ruleset().segments().get(segments.get(i));
            verdict = verdict.or(segment == null ? Verdict.UNKNOWN : segment.check(evaluation, depth + 1));
        }
        return verdict;
    }
}
