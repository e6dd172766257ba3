package bandera.internal.usage;

import bandera.EvaluationContext;
import bandera.internal.evaluation.CompiledFlag;
import bandera.internal.evaluation.Evaluation;

/** An evaluation, as far as later events depend on it. The flag and the unit can be null. */
public record Reading(CompiledFlag flag, String variant, EvaluationContext context, String unit, boolean exposed) {
    /** Describes an evaluation that has run. */
    public static Reading of(Evaluation evaluation) {
        CompiledFlag flag = evaluation.flag();
        Evaluation.Exposure exposure = evaluation.exposure();
        return new Reading(flag, evaluation.variant(), evaluation.context(),
                flag == null ? null : evaluation.unit(flag), exposure != null && !exposure.isBypass());
    }
}
