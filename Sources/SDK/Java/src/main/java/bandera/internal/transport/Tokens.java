package bandera.internal.transport;

import bandera.ErrorCode;
import bandera.internal.base.Text;
import bandera.internal.base.TextFiles;
import java.nio.file.Path;
import java.util.function.Supplier;

/** A source of tokens, and its last one. */
public final class Tokens {
    private static final int BYTES_MAX = 8_192;

    private final Supplier<String> source;
    private volatile String last;

    /** Wraps the application's source. */
    public Tokens(Supplier<String> source) {
        this.source = source;
    }

    /** Returns a source of one token, and rejects an invalid one. */
    public static Tokens fixed(String token) {
        return checked("token (BANDERA_SDK_TOKEN)", () -> token);
    }

    /** Returns the source of a file, and rejects an invalid one. */
    public static Tokens ofFile(Path path) {
        return checked("tokenFile (BANDERA_SDK_TOKEN_FILE)", () -> TextFiles.read(path, 4 * BYTES_MAX));
    }

    private static Tokens checked(String setting, Supplier<String> source) {
        Tokens tokens = new Tokens(source);
        try {
            tokens.read();
        } catch (NodeException e) {
            throw new IllegalArgumentException(setting + ": " + e.getMessage(), e);
        }
        return tokens;
    }

    /** Reads the token again. */
    public String read() throws NodeException {
        try {
            String token = Text.or(source.get(), "").strip();
            Text.require(!token.isEmpty(), "it is empty");
            Text.require(Text.isPrintable(token, BYTES_MAX) && !token.contains(" "), "it must be one word in ASCII");
            last = token;
            return token;
        } catch (Exception e) {
            throw new NodeException(ErrorCode.UNAUTHORIZED, "cannot get the token: " + e.getMessage());
        }
    }

    String current() throws NodeException {
        String token = last;
        return token == null ? read() : token;
    }

    void forget() {
        last = null;
    }
}
