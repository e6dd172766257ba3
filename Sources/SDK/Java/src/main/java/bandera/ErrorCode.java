package bandera;

/** The kind of an error. Evaluations have only the first six, which are OpenFeature's. */
public enum ErrorCode {
    /** The client has no flags yet. */
    PROVIDER_NOT_READY,
    /** The flag does not exist, or is archived. */
    FLAG_NOT_FOUND,
    /** The flag's value has another type than the getter. */
    TYPE_MISMATCH,
    /** The context lacks the attribute that a percentage needs. */
    TARGETING_KEY_MISSING,
    /** A string in the context is not valid Unicode, or the context cannot be signed. */
    INVALID_CONTEXT,
    /** This SDK cannot evaluate the flag. */
    GENERAL,
    /** A setting, or a file that it names, is invalid. */
    INVALID_CONFIGURATION,
    /** The cluster rejected the token, or the client rejected a node's certificate. */
    UNAUTHORIZED,
    /** The cluster rejected a request, such as one for an unknown environment. */
    REFUSED,
    /** No node responded in time, or the waiting thread was interrupted. */
    UNAVAILABLE,
    /** A node sent a malformed event. */
    PROTOCOL_VIOLATION,
    /** Some flags need a later version of this SDK. */
    OUTDATED,
    /** Some flags or segments have a regular expression that is not portable. */
    PATTERN,
    /** The token expires within 14 days. */
    EXPIRING,
    /** The last-known-good file cannot be read or written. */
    CACHE,
    /** Some evaluations or events were not counted. */
    DROPPED,
    /** The client is closed. */
    CLOSED
}
