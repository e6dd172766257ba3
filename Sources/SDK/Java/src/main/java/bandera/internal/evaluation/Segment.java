package bandera.internal.evaluation;

import bandera.internal.json.Document;
import java.util.List;

/** A compiled segment. */
public final class Segment extends Definition {
    private final Units included;
    private final Units excluded;
    private final List<List<Clause>> rules;

    Segment(Document source) {
        super(source);
        Document d = readable(source);
        included = new Units(d, "included");
        excluded = new Units(d, "excluded");
        rules = d.map("rules", rule -> rule.map("clauses", clause -> new Clause(clause, this)));
    }

    Verdict check(Evaluation evaluation, int depth) {
        if (hasLaterLevel) {
            evaluation.abort(Failure.LATER_LEVEL);
            return Verdict.UNKNOWN;
        } else if (excluded.contain(evaluation)) {
            return Verdict.FAILS;
        }
        Verdict verdict = Verdict.of(included.contain(evaluation));
        for (int i = 0; i < rules.size() && verdict != Verdict.HOLDS; i++) {
            verdict = verdict.or(Clause.checkAll(rules.get(i), evaluation, depth));
        }
        return verdict;
    }
}
