package bandera.servlet;

import bandera.RequestScope;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The outcome of one request, across its dispatches and threads. */
final class Exchange implements AsyncListener {
    private static final int CLIENT_CLOSED_REQUEST = 499;
    private static final int CAUSES_MAX = 16;
    // The servlet API has no exception for a lost client. These are Tomcat's and Jetty's.
    private static final Set<String> DISCONNECTIONS =
        Set.of("org.apache.catalina.connector.ClientAbortException", "org.eclipse.jetty.io.EofException");

    private final RequestScope scope;
    private final HttpServletResponse response;
    private final BiPredicate<Integer, Boolean> isError;
    private volatile boolean hasTimedOut;
    // Null after the end, when the container can reuse the response for another request.
    private Future<?> timer;

    Exchange(RequestScope scope, HttpServletResponse response, BiPredicate<Integer, Boolean> isError) {
        this.scope = scope;
        this.response = response;
        this.isError = isError;
    }

    RequestScope.Binding bind() {
        return scope.bind();
    }

    synchronized void startTimer(ScheduledExecutorService timers, Duration timeout) {
        timer = timers.schedule(this::reportIfSilent, TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    }

    void complete() {
        if (stopTimer()) {
            scope.end(isError.test(response.getStatus(), hasTimedOut));
        }
    }

    void fail(Throwable failure) {
        interrupt(isDisconnection(failure));
    }

    @Override
    public void onComplete(AsyncEvent event) {
        complete();
    }

    @Override
    public void onTimeout(AsyncEvent event) {
        hasTimedOut = true;
    }

    @Override
    public void onError(AsyncEvent event) {
        // An IOException of the application has already passed the filter, so this one is the connection's.
        interrupt(event.getThrowable() instanceof IOException || isDisconnection(event.getThrowable()));
    }

    @Override
    public void onStartAsync(AsyncEvent event) {
        // Each async cycle begins without listeners.
        event.getAsyncContext().addListener(this);
    }

    private void interrupt(boolean hasLostClient) {
        if (stopTimer()) {
            int unsent = hasLostClient ? CLIENT_CLOSED_REQUEST : HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
            // When an upload breaks off, Tomcat sets 400 and marks the response as committed.
            boolean isBrokenUpload = hasLostClient && response.getStatus() == HttpServletResponse.SC_BAD_REQUEST;
            int status = response.isCommitted() && !isBrokenUpload ? response.getStatus() : unsent;
            scope.end(isError.test(status, hasTimedOut || !hasLostClient));
        }
    }

    private synchronized void reportIfSilent() {
        if (timer != null && !response.isCommitted()) {
            scope.report(true);
        }
    }

    /** Returns false if the request has already ended. */
    private synchronized boolean stopTimer() {
        if (timer == null) {
            return false;
        }
        timer.cancel(false);
        timer = null;
        return true;
    }

    private static boolean isDisconnection(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .limit(CAUSES_MAX)
            .anyMatch(cause -> DISCONNECTIONS.contains(cause.getClass().getName()));
    }
}
