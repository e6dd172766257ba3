package bandera.internal.transport;

import bandera.ErrorCode;
import bandera.internal.base.Time;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** A pool of HTTP/1.1 connections. It follows no redirects. */
final class Pool {
    private volatile HttpClient client;

    Pool(Settings settings) {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        ProxySelector proxies = settings.proxy() == null ? ProxySelector.getDefault() : settings.proxy();
        if (proxies != null) {
            builder.proxy(new TunnelsOnly(proxies));
        }
        client = (settings.tls() == null ? builder : builder.sslContext(settings.tls())).build();
    }

    /** Waits for the headers. If {@code keeps} rejects them, the body is empty and the connection is closed. */
    HttpResponse<Body> send(HttpRequest.Builder request, long deadline, Predicate<HttpResponse.ResponseInfo> keeps)
            throws IOException, InterruptedException {
        HttpClient open = client;
        if (open == null) {
            throw new NodeException(ErrorCode.CLOSED, "the client is closed");
        }
        request.timeout(Duration.ofMillis(Math.max(1, Math.min(Time.SILENCE_MAX, deadline - Time.now()))));
        Body body = new Body(deadline);
        try {
            return open.send(request.build(), head -> {
                if (!keeps.test(head)) {
                    body.close();
                }
                return body;
            });
        } catch (IOException | InterruptedException e) {
            body.close();
            throw e;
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
