package bandera.internal.state;

import bandera.State;
import bandera.internal.base.Moment;
import bandera.internal.base.Time;
import bandera.internal.evaluation.Ruleset;

/**
 * A client's flags and their freshness, which an evaluation reads together.
 *
 * @param ruleset null if the client is not ready
 * @param announced the state that listeners have got
 * @param heard the last event from an up-to-date node, or the client's start
 * @param lifetime the age at which the flags are stale
 */
public record View(Ruleset ruleset, State announced, Moment heard, long lifetime) {
    /** Returns the state by the clock, which is correct in a thawed process before any timer has run. */
    public State state() {
        return timeToStale() <= 0 ? State.STALE : announced;
    }

    /** Returns how long the flags stay live or cached without another event. */
    public long timeToStale() {
        return announced == State.LIVE || announced == State.CACHED ? lifetime - heard.age() : Time.NEVER;
    }

    /** Returns the revision, or 0 without flags. */
    public long revision() {
        return ruleset == null ? 0 : ruleset.revision();
    }
}
