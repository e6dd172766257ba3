package bandera;

/** The cause of an evaluation's value, in the terms of OpenFeature. */
public enum Reason {
    /** Every user in the flag's audience gets this value. */
    STATIC,
    /** An override, a target or a rule selected the value. */
    TARGETING_MATCH,
    /** A percentage or a weight selected the value. */
    SPLIT,
    /** The context is not in the flag's audience. */
    DEFAULT,
    /** The flag is disabled, not active, or outside its dates. */
    DISABLED,
    /** A flag that this one depends on has another variation. */
    PREREQUISITE_FAILED,
    /** The value comes from the last-known-good file. */
    CACHED,
    /** The client's state is {@link State#STALE}. */
    STALE,
    /** The value is the caller's default. */
    ERROR
}
