package bandera;

import java.util.List;

/**
 * A message to a listener.
 *
 * @param kind the kind of the message
 * @param state the client's state at that moment
 * @param revision the client's revision at that moment
 * @param flags the sorted keys of a change. If it is empty, any flag can have changed.
 * @param error null unless the kind is {@link Kind#ERROR}
 */
public record Notification(Kind kind, State state, long revision, List<String> flags, BanderaException error) {
    /** The kind of a notification. */
    public enum Kind {
        /** The client has live or cached flags, or is live again. The state says which. */
        READY,
        /** Some flags can have other values, also through a segment or a prerequisite. */
        CHANGED,
        /** The flags can be out of date. */
        STALE,
        /** A problem has begun. The client reports it once. */
        ERROR
    }
}
