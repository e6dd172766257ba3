package bandera.internal.evaluation;

/** The result of a comparison. "Any of" several verdicts is the greatest. */
enum Verdict {
    UNDECIDED, FAILS, UNKNOWN, HOLDS;

    static Verdict of(boolean holds) {
        return holds ? HOLDS : FAILS;
    }

    Verdict or(Verdict other) {
        return other.ordinal() > ordinal() ? other : this;
    }
}
