package bandera.internal.transport;

import bandera.ErrorCode;
import bandera.internal.base.Time;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/** A pool of HTTP/1.1 connections. It follows no redirects. */
final class Pool {
    private volatile HttpClient client;

    Pool(Settings settings) {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofMillis(Time.SILENCE_MAX));
        ProxySelector proxies = settings.proxy() == null ? ProxySelector.getDefault() : settings.proxy();
        if (proxies != null) {
            builder.proxy(new TunnelsOnly(proxies));
        }
        client = (settings.tls() == null ? builder : builder.sslContext(settings.tls())).build();
    }

    /** Waits for the headers. If {@code keeps} rejects them, the body is empty and the connection is closed. */
    Response send(HttpRequest.Builder request, long deadline, Predicate<HttpResponse.ResponseInfo> keeps)
            throws IOException, InterruptedException {
        HttpClient open = client;
        if (open == null) {
            throw new NodeException(ErrorCode.CLOSED, "the client is closed");
        }
        HttpRequest built = request.build();
        Body body = new Body(deadline);
        // The JDK completes its own future in the common pool, which the application can have filled.
        CompletableFuture<Response> begun = new CompletableFuture<>();
        CompletableFuture<HttpResponse<Body>> exchange = open.sendAsync(built, head -> {
            if (!keeps.test(head)) {
                body.close();
            }
            begun.complete(new Response(built, head.statusCode(), head.headers(), body));
            return body;
        });
        exchange.exceptionally(failure -> {
            begun.completeExceptionally(failure);
            return null;
        });
        Response response = null;
        try {
            // From Java 26 on, the request's own timeout also covers the body, and would end every stream.
            response = begun.get(Math.min(Time.SILENCE_MAX, deadline - Time.now()), TimeUnit.MILLISECONDS);
            return response;
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("request timed out");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } finally {
            if (response == null) {
                exchange.cancel(true);
                body.close();
            }
        }
    }

    /** Before Java 21, only the garbage collector ends an HttpClient and its idle connections. */
    void close() {
        HttpClient closing = client;
        client = null;
        if (Runtime.version().feature() >= 21) {
            try {
                HttpClient.class.getMethod("shutdownNow").invoke(closing);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    record Response(HttpRequest request, int statusCode, HttpHeaders headers, Body body) {}

    /** Uses a proxy only for HTTPS, so that it never sees the token. */
    private static final class TunnelsOnly extends ProxySelector {
        private final ProxySelector proxies;

        TunnelsOnly(ProxySelector proxies) {
            this.proxies = proxies;
        }

        @Override
        public List<Proxy> select(URI uri) {
            return Urls.isSecure(uri.toString()) ? proxies.select(uri) : List.of(Proxy.NO_PROXY);
        }

        @Override
        public void connectFailed(URI uri, SocketAddress address, IOException failure) {
            proxies.connectFailed(uri, address, failure);
        }
    }
}
