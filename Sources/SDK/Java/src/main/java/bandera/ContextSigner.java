package bandera;

import static java.nio.charset.StandardCharsets.UTF_8;

import bandera.internal.base.Text;
import bandera.internal.base.TextFiles;
import bandera.internal.json.Json;
import bandera.internal.transport.Settings;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Signs the context of a signed-in user, for a web page or an app whose token requires that. It is thread-safe. Its
 * methods throw {@link BanderaException} for an invalid key or context.
 */
public final class ContextSigner {
    private static final int BYTES_MAX = 16 << 10;
    private static final Pattern PEM = Pattern.compile("-----BEGIN [A-Z ]+-----([^-]*)-----END");

    private final PrivateKey key;

    private ContextSigner(Supplier<String> pem) {
        try {
            Matcher block = PEM.matcher(pem.get());
            Text.require(block.find(), "it is not in the PEM format");
            byte[] encoded = Base64.getMimeDecoder().decode(block.group(1));
            key = KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new BanderaException(ErrorCode.INVALID_CONFIGURATION, "cannot read the key: " + e.getMessage()
                    + "; use the Ed25519 key that 'bandera token create --context-key' writes", e);
        }
    }

    /** Returns a signer for the file that {@code bandera token create --context-key} writes. */
    public static ContextSigner fromFile(Path path) {
        return new ContextSigner(() -> TextFiles.read(path, BYTES_MAX));
    }

    /** Returns a signer for the content of such a file. */
    public static ContextSigner fromPem(String pem) {
        return new ContextSigner(() -> pem);
    }

    /** Returns a signature that covers an environment, such as {@code acme/production}, and the five fields. */
    public String sign(String environment, EvaluationContext context) {
        return signLines(environment, context, "");
    }

    /** Returns a signature that also covers and contains the attributes, except the unsigned ones. */
    public String signAttributes(String environment, EvaluationContext context, String... unsigned) {
        Map<String, Object> signed = new TreeMap<>(context.getAttributes());
        List.of(unsigned).forEach(signed::remove);
        String document;
        try {
            document = Json.writeStrictly(Json.object("attributes", signed, "unsigned", List.of(unsigned)), 64);
        } catch (IllegalArgumentException e) {
            throw cannotSign(e.getMessage());
        }
        String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(document.getBytes(UTF_8));
        String signature = encoded + "." + signLines(environment, context, "\n" + encoded);
        if (signature.length() > BYTES_MAX) {
            throw cannotSign("the signature exceeds 16 KiB; remove large attributes, or name them as unsigned");
        }
        return signature;
    }

    private String signLines(String environment, EvaluationContext user, String ending) {
        if (!Settings.isEnvironment(environment)) {
            throw cannotSign("the environment must have the form acme/production");
        }
        List<String> lines = List.of(environment, user.getTargetingKey(), user.getCompany(), user.getPlan(),
                user.getRole(), user.getRegion());
        if (lines.stream().anyMatch(line -> line.contains("\n") || !Text.isValid(line))) {
            throw cannotSign("a field has a line break, or is not valid Unicode");
        }
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update((String.join("\n", lines) + ending).getBytes(UTF_8));
            return HexFormat.of().formatHex(signature.sign());
        } catch (GeneralSecurityException e) {
            throw cannotSign(e.toString());
        }
    }

    private static BanderaException cannotSign(String cause) {
        return new BanderaException(ErrorCode.INVALID_CONTEXT, "cannot sign the context: " + cause);
    }
}
