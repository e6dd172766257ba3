package bandera.internal.usage;

import bandera.internal.evaluation.CompiledFlag;
import bandera.internal.evaluation.Evaluation;
import bandera.internal.evaluation.Phase;

/**
 * The key of an exposure, a bypass or an outcome.
 *
 * @param kind the member of the row that has the detail: arm, bypass or event
 * @param time 0 unless observations of different times stay apart
 * @param magnitude 0 unless outcomes with different values stay apart
 */
record Observation(Labels labels, long phase, String unit, String kind, Object detail, long time, long magnitude) {
    static Observation of(Evaluation evaluation, Evaluation.Exposure exposure, Labels all) {
        long phase = evaluation.flag().phase().id();
        if (exposure.isBypass()) {
            return new Observation(
                    only(all.flag()), phase, exposure.unit(), "bypass", all.variant(), evaluation.now(), 0);
        }
        Labels labels = new Labels(all.flag(), all.variant(), all.company(), all.plan(), "", all.region());
        return new Observation(labels, phase, exposure.unit(), "arm", exposure.arm(), 0, 0);
    }

    static Observation outcome(CompiledFlag flag, String unit, String event, long now, long thousandths) {
        Phase phase = flag.phase();
        return new Observation(only(flag.key()), phase.id(), unit, "event", event, phase.hasWindow() ? now : 0,
                phase.percentiles().contains(event) ? roundUp(thousandths) : 0);
    }

    /** Returns the key of the row that continues a full one. */
    Observation continued() {
        return new Observation(labels, phase, unit, kind, detail, time, magnitude + 1);
    }

    private static Labels only(String flag) {
        return new Labels(flag, "", "", "", "", "");
    }

    /** Rounds away from zero to two significant digits. */
    private static long roundUp(long value) {
        return Math.abs(value) <= 100 ? value : 10 * roundUp((value + 9L * Long.signum(value)) / 10);
    }
}
