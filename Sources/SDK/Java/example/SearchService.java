import bandera.BanderaClient;
import bandera.BanderaException;
import bandera.Details;
import bandera.EvaluationContext;
import bandera.Flag;
import bandera.RequestScope;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Executors;

/**
 * A small service whose search is behind a flag, on the JDK's HTTP server.
 *
 * <p>It answers GET /search?user=ID on 127.0.0.1:$PORT, and reports latency and errors, so that a guardrail can roll
 * the flag back. FLAG names the flag, and FAIL_VARIANT a variation that fails.
 */
public final class SearchService {
    private static final Flag<String> ENGINE = Flag.ofString(variable("FLAG", "new_search"), "words");

    private final BanderaClient flags;

    private SearchService(BanderaClient flags) {
        this.flags = flags;
    }

    /** Serves until the process is terminated. */
    public static void main(String[] arguments) throws IOException {
        BanderaClient flags = BanderaClient.fromEnvironment();
        try {
            flags.waitUntilReady();
        } catch (BanderaException failure) {
            System.err.println("starting with defaults: " + failure.getMessage());
        }

        int port = Integer.parseInt(variable("PORT", "8080"));
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        server.createContext("/search", new SearchService(flags)::handle);
        server.setExecutor(Executors.newFixedThreadPool(8));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.stop(1);
            flags.close();
        }));
        server.start();
    }

    // In a servlet container, BanderaFilter does this.
    private void handle(HttpExchange exchange) throws IOException {
        RequestScope request = flags.beginRequest(userOf(exchange));
        RequestScope.Binding binding = request.bind();
        try (exchange; binding) {
            search(exchange);
        } finally {
            int status = exchange.getResponseCode();
            request.end(status < 0 || status >= 500);
        }
    }

    private void search(HttpExchange exchange) throws IOException {
        Details<String> engine = flags.details(ENGINE);
        String variant = Objects.requireNonNullElse(engine.variant(), "");
        String answer = "{\"variant\": \"" + variant + "\", \"revision\": " + engine.revision() + "}";
        byte[] body = answer.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(variant.equals(System.getenv("FAIL_VARIANT")) ? 500 : 200, body.length);
        exchange.getResponseBody().write(body);
    }

    private static EvaluationContext userOf(HttpExchange exchange) {
        for (String parameter : Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "").split("&")) {
            if (parameter.startsWith("user=")) {
                return EvaluationContext.of(URLDecoder.decode(parameter.split("=", 2)[1], StandardCharsets.UTF_8));
            }
        }
        return EvaluationContext.EMPTY;
    }

    private static String variable(String name, String fallback) {
        return System.getenv().getOrDefault(name, fallback);
    }
}
