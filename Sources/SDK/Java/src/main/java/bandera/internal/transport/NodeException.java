package bandera.internal.transport;

import bandera.BanderaException;
import bandera.ErrorCode;
import bandera.internal.base.Text;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;

/** A failed request to a node. */
public final class NodeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final int status;
    private final long retryAfter;

    /** Creates a failure without a response. */
    public NodeException(ErrorCode code, String message) {
        super(message);
        this.code = code;
        status = 0;
        retryAfter = 0;
    }

    /** Creates the failure of an HTTP status. */
    public NodeException(int status, String message, long retryAfter) {
        super(message);
        this.status = status;
        this.retryAfter = retryAfter;
        code = switch (status) {
            case 401, 403 -> ErrorCode.UNAUTHORIZED;
            case 408, 421, 429 -> ErrorCode.UNAVAILABLE;
            default -> status >= 500 ? ErrorCode.UNAVAILABLE : ErrorCode.REFUSED;
        };
    }

    /** Classifies any failure. Parsers reject their input with an {@link IllegalArgumentException}. */
    public static NodeException of(Throwable failure) {
        if (failure instanceof NodeException known) {
            return known;
        } else if (failure instanceof IllegalArgumentException) {
            return new NodeException(ErrorCode.PROTOCOL_VIOLATION, "malformed response: " + failure.getMessage());
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return new NodeException(ErrorCode.UNAUTHORIZED,
                        cause.getMessage() + "; check the server's certificate and caFile (BANDERA_CA)");
            } else if (cause instanceof UnresolvedAddressException) {
                return new NodeException(ErrorCode.UNAVAILABLE, "unknown host");
            }
        }
        String kind = failure instanceof ConnectException ? "cannot connect" : failure.toString();
        return new NodeException(ErrorCode.UNAVAILABLE, Text.or(failure.getMessage(), kind));
    }

    /** Returns the kind of the failure. */
    public ErrorCode code() {
        return code;
    }

    /** Returns the HTTP status, or 0. */
    public int status() {
        return status;
    }

    /** Returns the pause in milliseconds that the node has asked for. */
    public long retryAfter() {
        return retryAfter;
    }

    /** Returns whether a node has rejected the token. */
    public boolean rejectsToken() {
        return status == 401 || status == 403;
    }

    /** Returns the error for the application. */
    public BanderaException at(String url) {
        return new BanderaException(code, url + ": " + getMessage(), this);
    }
}
