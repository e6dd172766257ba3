package bandera.internal.evaluation;

import bandera.internal.json.Document;
import java.util.HashSet;
import java.util.Set;

/** A list of units, such as the users of a target, and the attribute that it is compared with. */
record Units(Reference attribute, Set<String> members) implements Comparison {
    Units(Document owner, String list) {
        this(Reference.of(owner.text("attribute")), new HashSet<>(owner.texts(list)));
    }

    boolean contain(Evaluation evaluation) {
        return !members.isEmpty() && testAny(evaluation, attribute) == Verdict.HOLDS;
    }

    @Override
    public Verdict test(Evaluation evaluation, Object value) {
        if (value instanceof Number number && Values.fitsLong(number.doubleValue())) {
            return Verdict.of(members.contains(Long.toString(number.longValue())));
        }
        return Verdict.of(value instanceof String && members.contains(value));
    }
}
