package bandera;

/** The freshness of a client's flags. */
public enum State {
    /** The client has no flags. Evaluations return their defaults. */
    NOT_READY,
    /** The client has recently heard from an up-to-date node. */
    LIVE,
    /** The flags come from the last-known-good file. */
    CACHED,
    /** The flags can be out of date. The client keeps serving them. */
    STALE
}
