package bandera;

import bandera.internal.Engine;
import bandera.internal.base.Text;
import bandera.internal.base.Time;
import bandera.internal.transport.Settings;
import bandera.internal.transport.Tokens;
import bandera.internal.transport.Trust;
import bandera.internal.transport.Urls;
import java.net.ProxySelector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Configures a client. It needs URLs, an environment and a token, or else a flag file. The later call wins. */
public final class ClientBuilder {
    private List<String> urls = List.of();
    private String environment = "";
    private String region = "";
    private String application = Text.or(variable("BANDERA_APPLICATION"), variable("OTEL_SERVICE_NAME"));
    private Supplier<Tokens> tokens = () -> Tokens.fixed("");
    private Supplier<SSLContext> trust = () -> null;
    private ProxySelector proxy;
    private Path cacheFile;
    private Path flagFile;
    private EvaluationContext defaultContext = EvaluationContext.EMPTY;
    private boolean discover = true;
    private boolean usage = true;
    private boolean standby = true;
    private Duration staleAfter = Duration.ofSeconds(15);
    private Duration homeStableFor = Duration.ofSeconds(5);
    private System.Logger logger = System.getLogger("bandera");

    ClientBuilder() {}

    /**
     * Applies those of these variables that are set: BANDERA_WEB, BANDERA_NODE_URLS, BANDERA_ENVIRONMENT,
     * BANDERA_REGION, BANDERA_SDK_TOKEN, BANDERA_SDK_TOKEN_FILE, BANDERA_CA, BANDERA_CACHE_FILE and BANDERA_FLAG_FILE.
     */
    public ClientBuilder fromEnvironment() {
        ifSet("BANDERA_WEB", web -> urls(Urls.starting(web, variable("BANDERA_NODE_URLS"))));
        ifSet("BANDERA_ENVIRONMENT", this::environment);
        ifSet("BANDERA_REGION", this::region);
        ifSet("BANDERA_SDK_TOKEN", this::token);
        ifSet("BANDERA_SDK_TOKEN_FILE", path -> tokenFile(Path.of(path)));
        ifSet("BANDERA_CA", path -> trust = () -> Trust.load(Path.of(path), true));
        ifSet("BANDERA_CACHE_FILE", path -> cacheFile(Path.of(path)));
        ifSet("BANDERA_FLAG_FILE", path -> flagFile(Path.of(path)));
        return this;
    }

    /** Sets the HTTP addresses of some nodes, or of a load balancer. */
    public ClientBuilder urls(String... addresses) {
        return urls(Arrays.asList(addresses));
    }

    /** Sets the HTTP addresses of some nodes, or of a load balancer. */
    public ClientBuilder urls(List<String> addresses) {
        urls = addresses.stream().filter(Objects::nonNull).toList();
        return this;
    }

    /** Sets the environment, such as {@code acme/production}. */
    public ClientBuilder environment(String name) {
        environment = Text.or(name, "");
        return this;
    }

    /** Sets the region whose nodes the client prefers. Without one, it uses the nearest node. */
    public ClientBuilder region(String name) {
        region = Text.or(name, "");
        return this;
    }

    /** Sets the name in the list of subscribers. The default is BANDERA_APPLICATION, or else OTEL_SERVICE_NAME. */
    public ClientBuilder application(String name) {
        application = Text.or(name, application);
        return this;
    }

    /** Sets a token with the role {@code server_sdk}. */
    public ClientBuilder token(String secret) {
        tokens = () -> Tokens.fixed(secret);
        return this;
    }

    /** Sets a file with the token, which the client reads for each connection. */
    public ClientBuilder tokenFile(Path path) {
        tokens = () -> path == null ? Tokens.fixed("") : Tokens.ofFile(path);
        return this;
    }

    /** Sets a thread-safe source of the token, which the client calls for each connection. */
    public ClientBuilder tokenSupplier(Supplier<String> supplier) {
        tokens = () -> new Tokens(supplier);
        return this;
    }

    /** Sets a PEM file whose authorities replace the JVM's for HTTPS. */
    public ClientBuilder caFile(Path path) {
        trust = () -> path == null ? null : Trust.load(path, false);
        return this;
    }

    /** Sets the TLS configuration for HTTPS. */
    public ClientBuilder sslContext(SSLContext context) {
        trust = () -> context;
        return this;
    }

    /** Sets the proxies for HTTPS. The default is the JVM's, such as {@code https.proxyHost}. */
    public ClientBuilder proxy(ProxySelector selector) {
        proxy = selector;
        return this;
    }

    /** Sets the last-known-good file, from which the client starts if no node is reachable. */
    public ClientBuilder cacheFile(Path path) {
        cacheFile = path;
        return this;
    }

    /** Sets a JSON file of flags, which replaces the cluster. */
    public ClientBuilder flagFile(Path path) {
        flagFile = path;
        return this;
    }

    /** Sets the fields and attributes that apply if an evaluation's context lacks them. */
    public ClientBuilder defaultContext(EvaluationContext context) {
        defaultContext = Objects.requireNonNull(context);
        return this;
    }

    /** Sets whether the client also uses the cluster's other nodes. The default is true. */
    public ClientBuilder discover(boolean enabled) {
        discover = enabled;
        return this;
    }

    /** Sets whether the client reports evaluations and events. The default is true. */
    public ClientBuilder usage(boolean enabled) {
        usage = enabled;
        return this;
    }

    /** Sets whether the client keeps an idle connection to a second node. The default is true. */
    public ClientBuilder standby(boolean enabled) {
        standby = enabled;
        return this;
    }

    /** Sets the time without an up-to-date node after which flags are stale. The default is 15 seconds. */
    public ClientBuilder staleAfter(Duration duration) {
        staleAfter = duration;
        return this;
    }

    /** Sets how long a node in the region must be healthy before the client returns. The default is 5 seconds. */
    public ClientBuilder homeStableFor(Duration duration) {
        homeStableFor = duration;
        return this;
    }

    /** Sets the logger. The default is the one named {@code bandera}. */
    public ClientBuilder logger(System.Logger destination) {
        logger = Objects.requireNonNull(destination);
        return this;
    }

    /**
     * Creates a client, which connects in the background and keeps trying.
     *
     * @throws BanderaException only for an invalid setting
     */
    public BanderaClient build() {
        try {
            return new BanderaClient(flagFile == null
                    ? Engine.connected(settings(), defaultContext, logger)
                    : Engine.ofFile(flagFile, environment, defaultContext, logger));
        } catch (IllegalArgumentException e) {
            throw new BanderaException(ErrorCode.INVALID_CONFIGURATION, e.getMessage(), e);
        }
    }

    private Settings settings() {
        List<String> valid = Urls.validate(urls);
        Text.require(Settings.isEnvironment(environment),
                "environment (BANDERA_ENVIRONMENT) must have the form acme/production");
        Text.require(!staleAfter.isNegative() && !homeStableFor.isNegative(),
                "staleAfter and homeStableFor must not be negative");
        // Without HTTPS, a shell's BANDERA_CA for the command line must not be in the way.
        SSLContext tls = valid.stream().anyMatch(Urls::isSecure) ? trust.get() : null;
        return new Settings(valid, environment, region, application, tokens.get(), tls, proxy, cacheFile,
                discover, usage, standby, Time.millis(staleAfter), Time.millis(homeStableFor));
    }

    private static String variable(String name) {
        return Text.or(System.getenv(name), "").strip();
    }

    private static void ifSet(String name, Consumer<String> setter) {
        if (!variable(name).isEmpty()) {
            setter.accept(variable(name));
        }
    }
}
