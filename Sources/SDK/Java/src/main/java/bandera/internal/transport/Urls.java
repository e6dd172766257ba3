package bandera.internal.transport;

import bandera.internal.base.Text;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The base URLs of nodes. */
public final class Urls {
    /** The number of URLs that a client keeps. */
    public static final int COUNT_MAX = 256;

    private Urls() {}

    /** Returns a URL without a final slash, or null if it is invalid. */
    public static String parse(String text) {
        try {
            URI uri = new URI(text.strip());
            String scheme = Text.or(uri.getScheme(), "").toLowerCase(Locale.ROOT);
            boolean valid = ("http".equals(scheme) || "https".equals(scheme)) && uri.getHost() != null
                    && uri.getPort() <= 0xFFFF && text.length() <= 2_048;
            boolean plain = uri.getUserInfo() == null && uri.getQuery() == null && uri.getFragment() == null;
            return valid && plain ? scheme + ":" + uri.getRawSchemeSpecificPart().replaceFirst("/+$", "") : null;
        } catch (URISyntaxException e) {
            return null;
        }
    }

    /** Returns the valid URLs, each once. */
    public static List<String> parseAll(List<String> texts) {
        return texts.stream().map(Urls::parse).filter(Objects::nonNull).distinct().limit(COUNT_MAX).toList();
    }

    /** Parses configured URLs. Its errors omit the text, which can have a password. */
    public static List<String> validate(List<String> texts) {
        Text.require(!texts.isEmpty() && texts.size() <= COUNT_MAX,
                "urls (BANDERA_WEB) must have from 1 to " + COUNT_MAX + " addresses");
        Text.require(texts.stream().allMatch(text -> parse(text) != null), "urls (BANDERA_WEB) must have the form "
                + "https://host:port or http://host:port, with a port up to 65535, "
                + "and without a user, a query, or an underscore in the host");
        return parseAll(texts);
    }

    /** Adds the other nodes to an address that is one of them. The token of another cluster must not go to them. */
    public static List<String> starting(String web, String nodes) {
        return split(split(nodes).contains(web) ? web + "," + nodes : web);
    }

    /** Returns whether a URL uses TLS. */
    public static boolean isSecure(String url) {
        return url.startsWith("https:");
    }

    private static List<String> split(String list) {
        return Arrays.stream(list.split("[,\\s]")).filter(url -> !url.isEmpty()).distinct().toList();
    }
}
