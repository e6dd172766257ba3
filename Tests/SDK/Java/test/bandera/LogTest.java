package bandera;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogTest {
    @Test
    void aBlockedLoggerStopsNeitherChangesNorEvaluationsNorClosing(@TempDir Path folder) throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Class<?>[] types = {System.Logger.class};
        Object logger = Proxy.newProxyInstance(null, types, (proxy, method, arguments) -> {
            lines.add((String) arguments[1]);
            return released.join();
        });
        Path file = Files.writeString(folder.resolve("flags.json"), "{}");
        try (BanderaClient flags = BanderaClient.builder().flagFile(file).logger((System.Logger) logger).build()) {
            Files.writeString(file, "{");
            assertTrue(lines.take().contains("invalid JSON"));
            Files.writeString(file, "{\"values\":{\"a\":true}}");
            flags.waitForRevision(2, Duration.ofMinutes(1));
            assertTrue(flags.isEnabled("a"));
            assertFalse(flags.isEnabled("missing"));
        }
        released.complete(null);
        assertTrue(lines.take().contains("FLAG_NOT_FOUND"));
    }
}
