package bandera.internal.evaluation;

import bandera.EvaluationContext;
import bandera.Reason;
import bandera.internal.base.Text;
import bandera.internal.json.Natives;
import java.util.function.LongSupplier;

/** One evaluation of a flag, and its result. It performs no I/O, and belongs to one thread. */
public final class Evaluation {
    private static final int STEPS_MAX = 10_000;
    private static final int PREREQUISITE_DEPTH_MAX = 16;

    private final Ruleset ruleset;
    private final EvaluationContext context;
    private final LongSupplier clock;
    private long now = Long.MIN_VALUE;
    private int steps = STEPS_MAX;
    private Failure aborted;
    private boolean reachedRollout;
    private String unreadable;
    private CompiledFlag flag;
    private Variation variation;
    private Reason reason;
    private Failure failure;

    /** Prepares an evaluation. The ruleset is null before the first flags. */
    public Evaluation(Ruleset ruleset, EvaluationContext context, LongSupplier clock) {
        this.ruleset = ruleset;
        this.context = context;
        this.clock = clock;
    }

    /** Evaluates a flag, and returns this object. Call it once. */
    public Evaluation run(String key) {
        if (ruleset == null) {
            fail(Failure.NOT_READY);
            return this;
        }
        CompiledFlag found = ruleset.flags().get(key);
        flag = found != null && found.exists ? found : null;
        evaluate(flag, 0);
        if (aborted != null) {
            fail(aborted);
        }
        return this;
    }

    /** Returns the context. */
    public EvaluationContext context() {
        return context;
    }

    /** Returns the flag, or null if it was not found. */
    public CompiledFlag flag() {
        return flag;
    }

    /** Returns the variation, or null after a failure. */
    public Variation variation() {
        return variation;
    }

    /** Returns the name of the variation, which is empty after a failure. */
    public String variant() {
        return variation == null ? "" : variation.name();
    }

    /** Returns the reason. */
    public Reason reason() {
        return reason;
    }

    /** Returns the failure, or null. */
    public Failure failure() {
        return failure;
    }

    /** Returns an attribute without a JSON form that a rule has read, or null. */
    public String unreadable() {
        return unreadable;
    }

    /** Returns the time. The clock costs as much as a simple evaluation, so it is read only on demand. */
    public long now() {
        if (now == Long.MIN_VALUE) {
            now = clock.getAsLong();
        }
        return now;
    }

    /** Returns the context's unit in the phase of any flag, or null. */
    public String unit(CompiledFlag measured) {
        Phase phase = measured.phase();
        return phase != null && (phase.isRelease() || isInside(measured))
                ? Values.unit(measured.unit.read(this)) : null;
    }

    /** Returns the exposure or the bypass that this evaluation is, or null. */
    public Exposure exposure() {
        String unit = variation == null ? null : unit(flag);
        if (unit == null) {
            return null;
        } else if (flag.phase().isRelease()) {
            return reachedRollout ? new Exposure(unit, isInside(flag) ? 1 : 0) : null;
        }
        int arm = reachedRollout ? flag.phase().arms().indexOf(variation.name()) : -1;
        return arm >= 0 || flag.phase().hasWindow() && isBypass() ? new Exposure(unit, arm) : null;
    }

    Ruleset ruleset() {
        return ruleset;
    }

    /** Checks a value that is read from the context, and returns it as operators compare it. */
    Object accept(Object value, String attribute) {
        if (value instanceof String text && !Text.isValid(text)) {
            abort(Failure.INVALID_UNICODE);
            return null;
        } else if (value == Natives.UNREADABLE) {
            unreadable = attribute;
            return null;
        }
        return Values.isLongInteger(value) ? value.toString() : value;
    }

    boolean spend(int cost) {
        boolean affordable = cost <= steps;
        steps = affordable ? steps - cost : 0;
        return affordable;
    }

    /** Makes the evaluation fail from any depth. It runs to its end, but quickly, because no budget is left. */
    void abort(Failure cause) {
        aborted = aborted == null ? cause : aborted;
        steps = 0;
    }

    private void evaluate(CompiledFlag f, int depth) {
        if (f == null || !f.exists) {
            fail(Failure.NOT_FOUND);
        } else if (f.hasLaterLevel) {
            abort(Failure.LATER_LEVEL);
            fail(Failure.LATER_LEVEL);
        } else if (!f.active || isOutsideDates(f)) {
            serve(f.off, Reason.DISABLED);
        } else if (!meetsPrerequisites(f, depth)) {
            serve(f.off, Reason.PREREQUISITE_FAILED);
        } else if (!servesOverride(f) && !servesTargeting(f)) {
            reachedRollout = depth == 0;
            rollOut(f);
        }
    }

    private boolean isOutsideDates(CompiledFlag f) {
        return f.start != Long.MIN_VALUE && now() < f.start || f.end != Long.MAX_VALUE && now() >= f.end;
    }

    private boolean meetsPrerequisites(CompiledFlag f, int depth) {
        for (CompiledFlag.Prerequisite prerequisite : f.prerequisites) {
            if (depth >= PREREQUISITE_DEPTH_MAX || !spend(1)) {
                return false;
            }
            evaluate(ruleset.flags().get(prerequisite.flag()), depth + 1);
            if (variation == null || reason == Reason.DISABLED || reason == Reason.PREREQUISITE_FAILED
                    || !prerequisite.variations().contains(variation.name())) {
                return false;
            }
        }
        return true;
    }

    private boolean servesOverride(CompiledFlag f) {
        boolean served = false;
        for (CompiledFlag.OverrideLevel level : f.overrides) {
            CompiledFlag.Overridden found = level.find(this);
            if (found != null) {
                serve(found.variation(), Reason.TARGETING_MATCH);
                served = true;
                if (found.locked()) {
                    break;
                }
            }
        }
        return served;
    }

    private boolean servesTargeting(CompiledFlag f) {
        for (CompiledFlag.Target target : f.targets) {
            if (target.units().contain(this)) {
                serve(target.variation(), Reason.TARGETING_MATCH);
                return true;
            }
        }
        for (Units audience : f.audience) {
            if (!audience.contain(this)) {
                serve(f.off, Reason.DEFAULT);
                return true;
            }
        }
        for (CompiledFlag.Rule rule : f.rules) {
            if (Clause.checkAll(rule.clauses(), this, 0) == Verdict.HOLDS) {
                split(rule.split(), Reason.TARGETING_MATCH);
                return true;
            }
        }
        return false;
    }

    private void rollOut(CompiledFlag f) {
        if (f.alwaysOff) {
            serve(f.off, Reason.STATIC);
        } else if (f.rollout == Hashing.BUCKETS) {
            split(f.inside, Reason.STATIC);
        } else {
            int bucket = bucket(f.unit, f.hashing);
            if (bucket == Hashing.NO_BUCKET) {
                fail(Failure.UNIT_MISSING);
            } else if (bucket < f.rollout) {
                split(f.inside, Reason.SPLIT);
            } else {
                serve(f.off, Reason.SPLIT);
            }
        }
    }

    private void split(CompiledFlag.Split split, Reason single) {
        CompiledFlag.Share[] shares = split.shares();
        int bucket = shares.length == 1 ? 0 : bucket(split.unit(), split.hashing());
        if (bucket == Hashing.NO_BUCKET) {
            fail(Failure.UNIT_MISSING);
            return;
        }
        int i = 0;
        while (i < shares.length - 1 && shares[i].end() <= bucket) {
            i++;
        }
        serve(shares[i].variation(), shares.length == 1 ? single : Reason.SPLIT);
    }

    private int bucket(Reference unit, Hashing hashing) {
        return hashing.bucket(Values.unit(unit.read(this)));
    }

    private boolean isInside(CompiledFlag f) {
        int bucket = f.rollout == Hashing.BUCKETS ? 0 : bucket(f.unit, f.hashing);
        return bucket != Hashing.NO_BUCKET && bucket < f.rollout;
    }

    private boolean isBypass() {
        long began = flag.phase().id();
        for (CompiledFlag.Prerequisite prerequisite : flag.prerequisites) {
            CompiledFlag other = ruleset.flags().get(prerequisite.flag());
            if (reason == Reason.PREREQUISITE_FAILED && other != null && other.revision() > began) {
                return true;
            }
        }
        return flag.revision() > began || reason == Reason.TARGETING_MATCH || reason == Reason.DISABLED;
    }

    private void serve(Variation served, Reason cause) {
        variation = served;
        reason = served == null ? Reason.ERROR : cause;
        failure = served == null ? Failure.VARIATION_MISSING : null;
    }

    private void fail(Failure cause) {
        variation = null;
        reason = Reason.ERROR;
        failure = cause;
    }

    /** A unit that has met a measured flag. */
    public record Exposure(String unit, int arm) {
        /** Returns whether the variation was served without the randomization. There is no arm then. */
        public boolean isBypass() {
            return arm < 0;
        }
    }
}
