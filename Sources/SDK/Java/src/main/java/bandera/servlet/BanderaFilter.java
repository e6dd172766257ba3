package bandera.servlet;

import bandera.BanderaClient;
import bandera.EvaluationContext;
import bandera.RequestScope;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reports the latency and the failure of each HTTP request, for every flag that the request evaluates. Evaluations
 * on the request's thread need no context. The filter never changes a response.
 *
 * <p>Register it after authentication, with async support, for the dispatcher types {@code REQUEST} and {@code ASYNC}.
 */
public final class BanderaFilter implements Filter {
    // Servers and proxies often end a request after 30 seconds, and a report can wait for 5.
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);
    private static final ErrorCondition DEFAULT_CONDITION = (request, status, aborted) -> aborted || status >= 500;
    private static final String SCOPE_ATTRIBUTE = RequestScope.class.getName();

    private final BanderaClient client;
    private final Function<HttpServletRequest, EvaluationContext> contextOf;
    private final Duration timeout;
    private final ErrorCondition condition;
    // A request can pass the filters of several clients.
    private final String exchangeAttribute = Exchange.class.getName() + UUID.randomUUID();
    private final AtomicBoolean hasLogged = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor timers =
        new ScheduledThreadPoolExecutor(1, BanderaFilter::timerThread, new ThreadPoolExecutor.DiscardPolicy());

    /** Decides whether a request counts as an error. */
    @FunctionalInterface
    public interface ErrorCondition {
        /**
         * Returns whether the request has failed.
         *
         * @param status the response's status, or 499 if the client has left before the response
         * @param aborted whether the request threw while its client was connected, or reached its async timeout
         */
        boolean isError(HttpServletRequest request, int status, boolean aborted);
    }

    /** Creates a filter. If {@code contextOf} throws or returns null, the request has an empty context. */
    public BanderaFilter(BanderaClient client, Function<HttpServletRequest, EvaluationContext> contextOf) {
        this(client, contextOf, DEFAULT_TIMEOUT, DEFAULT_CONDITION);
    }

    private BanderaFilter(BanderaClient client, Function<HttpServletRequest, EvaluationContext> contextOf,
            Duration timeout, ErrorCondition condition) {
        this.client = Objects.requireNonNull(client, "client");
        this.contextOf = Objects.requireNonNull(contextOf, "contextOf");
        this.timeout = timeout;
        this.condition = Objects.requireNonNull(condition, "condition");
        timers.setRemoveOnCancelPolicy(true);
    }

    /** Returns a filter that reports an error if a response has not begun after this time, instead of 20 seconds. */
    public BanderaFilter withTimeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the filter's timeout must be positive, not " + timeout);
        }
        return new BanderaFilter(client, contextOf, timeout, condition);
    }

    /** Returns a filter with another condition than "aborted, or a status of 500 or more". */
    public BanderaFilter withErrorCondition(ErrorCondition condition) {
        return new BanderaFilter(client, contextOf, timeout, condition);
    }

    /**
     * Returns the scope of a request, which lets other threads evaluate for it.
     *
     * @throws IllegalStateException if the request has not passed a filter
     */
    public static RequestScope scopeOf(ServletRequest request) {
        if (request.getAttribute(SCOPE_ATTRIBUTE) instanceof RequestScope scope) {
            return scope;
        }
        throw new IllegalStateException("the request has not passed a BanderaFilter: check the filter's URL patterns");
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request.getAttribute(exchangeAttribute) instanceof Exchange exchange) {
            dispatch(exchange, request, response, chain, request.getDispatcherType() == DispatcherType.ASYNC);
        } else if (request instanceof HttpServletRequest http && response instanceof HttpServletResponse answer) {
            Exchange begun = begin(http, answer);
            dispatch(begun, request, response, chain, true);
            if (request.isAsyncStarted()) {
                request.getAsyncContext().addListener(begun);
            } else {
                begun.complete();
            }
        } else {
            chain.doFilter(request, response);
        }
    }

    /** Stops the filter's thread. The client stays open. */
    @Override
    public void destroy() {
        timers.shutdownNow();
    }

    private Exchange begin(HttpServletRequest request, HttpServletResponse response) {
        RequestScope scope = client.beginRequest(attempt(() -> contextOf.apply(request), EvaluationContext.EMPTY));
        Exchange exchange = new Exchange(scope, response, (status, aborted) -> isError(request, status, aborted));
        request.setAttribute(exchangeAttribute, exchange);
        request.setAttribute(SCOPE_ATTRIBUTE, scope);
        exchange.startTimer(timers, timeout);
        return exchange;
    }

    private static void dispatch(Exchange exchange, ServletRequest request, ServletResponse response,
            FilterChain chain, boolean isOutermost) throws IOException, ServletException {
        RequestScope.Binding binding = exchange.bind();
        try {
            chain.doFilter(request, response);
        } catch (Throwable failure) {
            // The caller of a forward or an include can still handle the exception.
            if (isOutermost) {
                exchange.fail(failure);
            }
            throw failure;
        } finally {
            binding.close();
        }
    }

    private boolean isError(HttpServletRequest request, int status, boolean aborted) {
        boolean byDefault = DEFAULT_CONDITION.isError(request, status, aborted);
        return attempt(() -> condition.isError(request, status, aborted), byDefault);
    }

    private <T> T attempt(Supplier<T> function, T fallback) {
        try {
            return Objects.requireNonNullElse(function.get(), fallback);
        } catch (Exception failure) {
            if (!hasLogged.getAndSet(true)) {
                String message = "BanderaFilter's context function or error condition threw; using the default";
                System.getLogger("bandera").log(System.Logger.Level.ERROR, message, failure);
            }
            return fallback;
        }
    }

    private static Thread timerThread(Runnable task) {
        Thread thread = new Thread(task, "bandera-filter");
        thread.setDaemon(true);
        return thread;
    }
}
