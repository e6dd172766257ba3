package bandera;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class RecoveryTest {
    private static final String SNAPSHOT = """
            id: %1$d
            event: snapshot
            data: {"revision":%1$d,"first":true,"last":true}

            """;

    private final BlockingQueue<Notification> notifications = new LinkedBlockingQueue<>();
    // With 0, the node is unavailable.
    private volatile int revision = 1;

    private void serve(HttpExchange exchange) throws IOException {
        int served = revision;
        exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(served == 0 ? 503 : 200, 0);
        exchange.getResponseBody().write(SNAPSHOT.formatted(served).getBytes(UTF_8));
        exchange.close();
    }

    private Notification next(Notification.Kind kind) throws InterruptedException {
        Notification notification = notifications.take();
        return notification.kind() == kind ? notification : next(kind);
    }

    @Test
    void readyComesWithTheFlagsOfTheNewStream() throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/", this::serve);
        node.start();
        try (BanderaClient client = BanderaClient.builder().urls("http://127.0.0.1:" + node.getAddress().getPort())
                .environment("a/b").token("t").staleAfter(Duration.ofHours(1)).build()) {
            client.subscribe(notifications::add);
            next(Notification.Kind.READY);
            revision = 0;
            next(Notification.Kind.ERROR);
            revision = 2;
            assertEquals(2, next(Notification.Kind.READY).revision());
        } finally {
            node.stop(0);
        }
    }

    @Test
    void aFileThatHasItsOldTextAgainIsReady(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("flags.json"), "{}");
        try (BanderaClient client = BanderaClient.builder().flagFile(file).build()) {
            client.subscribe(notifications::add);
            Files.writeString(file, "{");
            next(Notification.Kind.ERROR);
            Files.writeString(file, "{}");
            assertEquals(1, next(Notification.Kind.READY).revision());
        }
    }
}
