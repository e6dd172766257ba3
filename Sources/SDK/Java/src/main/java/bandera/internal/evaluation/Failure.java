package bandera.internal.evaluation;

import bandera.ErrorCode;

/** The cause of an evaluation without a value. It has a fix if the caller has caused it. */
public record Failure(ErrorCode code, String message, String fix) {
    /** The getter does not fit the flag. */
    public static final Failure TYPE_MISMATCH = new Failure(ErrorCode.TYPE_MISMATCH,
            "the flag's value has another type", "call the getter of the flag's type");

    static final Failure NOT_READY = new Failure(ErrorCode.PROVIDER_NOT_READY, "the client has no flags yet", null);
    static final Failure NOT_FOUND = new Failure(ErrorCode.FLAG_NOT_FOUND,
            "the flag does not exist, or is archived", "check the key and the environment with 'bandera flag list'");
    static final Failure UNIT_MISSING = new Failure(ErrorCode.TARGETING_KEY_MISSING,
            "the context lacks the attribute that a percentage needs",
            "set the targeting key, or the attribute in the flag's bucket_by");
    static final Failure INVALID_UNICODE = new Failure(ErrorCode.INVALID_CONTEXT,
            "a string in the context is not valid Unicode", "do not cut strings inside a surrogate pair");
    static final Failure VARIATION_MISSING = general("the flag serves a variation that it does not have");
    static final Failure LATER_LEVEL = general("the flag needs a later version of this SDK");
    static final Failure PROGRAM_MISSING = general("a pattern has no program: remove what is not portable, such as a "
            + "look-ahead; in a file or a test, take the definition from 'bandera export -o json --compiled'");

    private static Failure general(String message) {
        return new Failure(ErrorCode.GENERAL, message, null);
    }
}
