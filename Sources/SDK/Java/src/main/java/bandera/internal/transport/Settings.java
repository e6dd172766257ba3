package bandera.internal.transport;

import java.net.ProxySelector;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** The validated settings of a connection. Durations are milliseconds; tls, proxy and cacheFile can be null. */
public record Settings(List<String> urls, String environment, String region, String application, Tokens tokens,
        SSLContext tls, ProxySelector proxy, Path cacheFile, boolean discover, boolean usage, boolean standby,
        long staleAfter, long homeStableFor) {
    private static final Pattern ENVIRONMENT = Pattern.compile("\\w[\\w.-]{0,127}/\\w[\\w.-]{0,127}");

    /** Returns whether a name has the form {@code acme/production}. */
    public static boolean isEnvironment(String name) {
        return ENVIRONMENT.matcher(name).matches();
    }
}
