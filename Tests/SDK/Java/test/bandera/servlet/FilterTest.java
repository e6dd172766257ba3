package bandera.servlet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bandera.EvaluationContext;
import bandera.testing.InMemoryClient;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FilterTest {
    private static final List<String> SUCCESS = List.of("latency ana value");
    private static final List<String> FAILURE = List.of("latency ana value", "error ana value");

    @TempDir
    static Path folder;

    private final InMemoryClient flags = new InMemoryClient().set("search", true);
    private BanderaFilter filter =
        new BanderaFilter(flags, request -> EvaluationContext.of(request.getHeader("X-User")));
    private Container container;

    @AfterEach
    void stop() throws Exception {
        if (container != null) {
            container.stop();
        }
    }

    @Test
    void repeatedReadsReportOnceWithTheVariantThatWasServed() throws Exception {
        check(404, SUCCESS, (request, response) -> {
            flags.isEnabled("search");
            flags.setFor("search", EvaluationContext.of("ana"), false);
            response.setStatus(404);
        });
    }

    @Test
    void aServerErrorFails() throws Exception {
        check(503, FAILURE, (request, response) -> response.sendError(503));
    }

    @Test
    void anExceptionFailsAlsoAfterTheResponseHasBegun() throws Exception {
        check(200, FAILURE, (request, response) -> {
            response.flushBuffer();
            throw new IOException("the database is unreachable");
        });
    }

    @Test
    void aHandledExceptionOfAForwardDoesNotFail() throws Exception {
        check(200, SUCCESS, (request, response) -> {
            if (request.getDispatcherType() == DispatcherType.FORWARD) {
                throw new IOException("no such page");
            }
            assertThrows(IOException.class, () -> request.getRequestDispatcher("/page").forward(request, response));
        });
    }

    @Test
    void theConditionCanBeReplaced() throws Exception {
        filter = filter.withErrorCondition((request, status, aborted) -> status == 429);
        check(429, FAILURE, (request, response) -> response.setStatus(429));
    }

    @Test
    void functionsThatThrowDoNotChangeTheResponse() throws Exception {
        filter = new BanderaFilter(flags, request -> EvaluationContext.of(request.getUserPrincipal().getName()))
            .withErrorCondition((request, status, aborted) -> request.getHeader("Missing").isEmpty());
        check(204, List.of("latency  value"), (request, response) -> response.setStatus(204));
    }

    @Test
    void aSilentRequestFailsOnceAtTheTimeoutAndContinues() throws Exception {
        assertThrows(IllegalArgumentException.class, () -> filter.withTimeout(Duration.ZERO));
        // Loads the evaluator's classes before the timer runs.
        flags.isEnabled("search");
        filter = filter.withTimeout(Duration.ofSeconds(3));
        check(200, FAILURE, (request, response) -> awaitEvents(2));
    }

    @Test
    void aResponseThatHasBegunOutlastsTheTimeout() throws Exception {
        check(200, SUCCESS, (request, response) -> {
            response.flushBuffer();
            var timers = Executors.newSingleThreadScheduledExecutor();
            new Exchange(BanderaFilter.scopeOf(request), response, null).startTimer(timers, Duration.ZERO);
            CompletableFuture.runAsync(timers::shutdown, timers).join();
        });
    }

    @Test
    void anotherThreadEvaluatesForAnAsyncRequest() throws Exception {
        container = new Container(folder, filter, (request, response) -> {
            AsyncContext async = request.startAsync();
            async.start(BanderaFilter.scopeOf(request).wrap(() -> {
                response.setStatus(flags.isEnabled("search") ? 502 : 200);
                async.complete();
            }));
        });
        assertEquals(502, container.status());
        assertEvents(FAILURE);
    }

    @Test
    void severalAsyncCyclesAreOneRequest() throws Exception {
        AtomicInteger dispatches = new AtomicInteger();
        check(503, FAILURE, (request, response) -> {
            if (dispatches.incrementAndGet() < 3) {
                request.startAsync().dispatch();
            } else {
                response.setStatus(503);
            }
        });
        assertEquals(List.of("ana"), flags.getEvaluations().stream()
            .map(evaluation -> evaluation.context().getTargetingKey()).distinct().toList());
    }

    @Test
    void anAsyncRequestCanCompleteAtOnce() throws Exception {
        check(200, SUCCESS, (request, response) -> request.startAsync().complete());
    }

    @Test
    void anExceptionOfAnAsyncDispatchFails() throws Exception {
        check(500, FAILURE, (request, response) -> {
            if (request.getDispatcherType() == DispatcherType.ASYNC) {
                throw new IOException("the database is unreachable");
            }
            request.startAsync().dispatch();
        });
    }

    @Test
    void theAsyncTimeoutFails() throws Exception {
        check(200, FAILURE, (request, response) -> {
            response.flushBuffer();
            request.startAsync().setTimeout(1);
        });
    }

    @Test
    void aLostClientIsNoError() throws Exception {
        leaveDuring((request, response) -> stream(response));
    }

    @Test
    void aLostClientOfAnAsyncRequestIsNoError() throws Exception {
        leaveDuring((request, response) -> {
            request.startAsync().start(() -> assertThrows(IOException.class, () -> stream(response)));
        });
    }

    @Test
    void theConditionGets499IfTheClientLeavesBeforeTheResponse() throws Exception {
        CompletableFuture<String> outcome = noteOutcome();
        serve((request, response) -> request.getInputStream().read());
        container.send("Content-Length: 1\r\n").close();
        assertEquals("499 false", outcome.get());
        assertEvents(SUCCESS);
    }

    @Test
    void theConditionGetsTheStatusOfAResponseThatHadBegun() throws Exception {
        CompletableFuture<String> outcome = noteOutcome();
        leaveDuring((request, response) -> stream(response));
        assertEquals("200 false", outcome.get());
    }

    private CompletableFuture<String> noteOutcome() {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        filter = filter.withErrorCondition((request, status, aborted) -> {
            outcome.complete(status + " " + aborted);
            return false;
        });
        return outcome;
    }

    private static void stream(HttpServletResponse response) throws IOException {
        while (true) {
            response.getOutputStream().write(new byte[65_536]);
        }
    }

    private void leaveDuring(Container.Handler handler) throws Exception {
        serve(handler);
        try (Socket socket = container.send()) {
            socket.getInputStream().read();
        }
        assertEvents(SUCCESS);
    }

    private void check(int status, List<String> events, Container.Handler handler) throws Exception {
        serve(handler);
        assertEquals(status, container.status());
        assertEvents(events);
    }

    private void serve(Container.Handler handler) throws Exception {
        container = new Container(folder, filter, (request, response) -> {
            flags.isEnabled("search");
            handler.handle(request, response);
        });
    }

    private void assertEvents(List<String> expected) throws Exception {
        awaitEvents(expected.size());
        // No further event can follow the container's end.
        container.stop();
        container = null;
        assertEquals(expected, flags.getEvents().stream()
            .map(it -> String.join(" ", it.event().name(), it.context().getTargetingKey(), it.event().variant()))
            .toList());
    }

    private void awaitEvents(int count) {
        while (flags.getEvents().size() < count && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(5_000_000);
        }
    }
}
