package bandera;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bandera.internal.json.Document;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ReportsTest {
    private static final int THREADS = 8;
    private static final int CALLS = 10_000;
    private static final String SNAPSHOT = """
            id: 1
            event: snapshot
            data: {"revision":1,"first":true,"last":true,"flags":[{"key":"a","enabled":true,"status":"active",
            data: "rollout_percentage":50,"release":1,"phase":{"id":1,"experiment":1}}]}

            """;

    private final Map<String, Document> reports = new ConcurrentHashMap<>();
    private HttpServer node;

    @BeforeEach
    void start() throws IOException {
        node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/", this::serve);
        node.start();
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    private BanderaClient connect() {
        String url = "http://127.0.0.1:" + node.getAddress().getPort();
        return BanderaClient.builder().urls(url).environment("a/b").token("t").build();
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.endsWith("/reports")) {
            Document report = Document.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            reports.put(report.text("id"), report);
        }
        boolean streams = path.endsWith("/events");
        exchange.getResponseHeaders().add("Content-Type", streams ? "text/event-stream" : "application/json");
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write((streams ? SNAPSHOT : "{\"keep_events\":true}").getBytes(UTF_8));
        exchange.getResponseBody().flush();
        if (!streams) {
            exchange.close();
        }
    }

    private long sum(String list, Function<Document, Long> count) {
        return reports.values().stream().flatMap(report -> report.map(list, count).stream()).reduce(0L, Long::sum);
    }

    private static void work(BanderaClient client) {
        for (int i = 1; i <= CALLS; i++) {
            client.isEnabled("a", EvaluationContext.of("user-" + i % 100));
            if (i % (CALLS / 2) == 0) {
                client.flush(Duration.ofMinutes(1));
            }
        }
    }

    @Test
    void concurrentEvaluationsAndFlushesCountEverythingOnce() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(THREADS);
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (BanderaClient client = connect()) {
            client.waitUntilReady(Duration.ofMinutes(1));
            assertTrue(Thread.getAllStackTraces().keySet().stream().allMatch(t -> t.isDaemon() || before.contains(t)));
            for (var done : pool.invokeAll(Collections.nCopies(THREADS, Executors.callable(() -> work(client))))) {
                done.get();
            }
        } finally {
            pool.shutdown();
        }
        assertEquals(THREADS * CALLS, sum("usage", row -> row.object("counts").integer("evaluations")));
        assertEquals(THREADS * CALLS, sum("observations", row -> row.integer("count")));
        assertEquals(THREADS * CALLS, sum("events", row -> row.integer("count")));
    }

    @Test
    void aTypeMismatchCountsOncePerRequestAlsoAfterACorrectRead() {
        try (BanderaClient client = connect()) {
            client.waitUntilReady(Duration.ofMinutes(1));
            for (int i = 0; i < 2; i++) {
                client.beginRequest(EvaluationContext.of("ana")).wrap(() -> {
                    client.isEnabled("a");
                    client.longValue("a", 7);
                    assertEquals(ErrorCode.TYPE_MISMATCH, client.details(Flag.ofDouble("a", 7)).errorCode());
                }).run();
            }
            client.flush(Duration.ofMinutes(1));
        }
        assertEquals(2, sum("usage", row -> row.object("counts").integer("evaluations")));
        assertEquals(2, sum("failures", row -> row.integer("count")));
    }
}
