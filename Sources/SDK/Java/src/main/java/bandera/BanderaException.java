package bandera;

/** An error of the SDK. Its message never contains a token. */
public final class BanderaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;

    /** Creates an error without a cause. */
    public BanderaException(ErrorCode code, String message) {
        this(code, message, null);
    }

    /** Creates an error with a cause. */
    public BanderaException(ErrorCode code, String message, Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /** Returns the kind of the error. */
    public ErrorCode getCode() {
        return code;
    }
}
