package bandera.internal.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import bandera.BanderaClient;
import bandera.internal.base.Text;
import bandera.internal.base.TextFiles;
import bandera.internal.base.Time;
import bandera.internal.evaluation.Definition;
import bandera.internal.json.Document;
import bandera.internal.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;

/** Makes the HTTP requests of the specification. It is thread-safe, and an interrupt cancels a request. */
public final class Transport {
    private static final int RESPONSE_BYTES_MAX = 1 << 20;
    private static final int PROBLEM_BYTES_MAX = 4_096;
    private static final long RETRY_AFTER_MAX = 60_000;
    private static final String STANDBY = "Bandera-Standby";

    private final Tokens tokens;
    private final String environmentPath;
    private final String topologyPath;
    private final Map<String, Object> streamHeaders;
    // Streams have their own pool, so that no other request takes the standby.
    private final Pool streams;
    private final Pool calls;

    /** Creates a transport without connections. */
    public Transport(Settings settings) {
        tokens = settings.tokens();
        environmentPath = "/api/v1/environments/" + settings.environment();
        String region = encode(settings.region());
        topologyPath = "/api/v1/cluster/topology"
                + (region.isEmpty() ? "" : "?environment=" + settings.environment() + "&region=" + region);
        streamHeaders = Json.object("Accept", "text/event-stream", "Accept-Encoding", "gzip", "Bandera-Edits", "1",
                "Bandera-Subscriber", HexFormat.of().toHexDigits(new SecureRandom().nextLong() | 1),
                "Bandera-Application", encode(settings.application()), "Bandera-Host", encode(hostName()),
                "Bandera-Region", region);
        streams = new Pool(settings);
        calls = new Pool(settings);
    }

    /** Requests the events after an ID, or a snapshot if that is empty. The caller closes the content. */
    public Events open(String node, String lastId) throws IOException, InterruptedException {
        String token = tokens.read();
        HttpRequest.Builder request = request(node + environmentPath + "/events", token);
        streamHeaders.forEach((name, value) -> request.header(name, value.toString()));
        if (!lastId.isEmpty()) {
            request.header("Last-Event-ID", lastId);
        }
        Pool.Response response = streams.send(request, Time.NEVER, head -> true);
        Body body = response.body();
        try {
            checkStatus(response);
            Text.require(header(response.headers(), "Content-Type").startsWith("text/event-stream"),
                    "it is not an event stream");
            boolean compressed = "gzip".equals(header(response.headers(), "Content-Encoding"));
            return new Events(compressed ? new GZIPInputStream(body, 16 << 10) : body, body, token);
        } catch (IOException | IllegalArgumentException e) {
            body.close();
            throw e;
        }
    }

    /** Returns the topology. A node that is cut off responds only with the ID of a stream that it serves. */
    public Document topology(String node, String stream) throws NodeException, InterruptedException {
        HttpRequest.Builder request = request(node + topologyPath, tokens.current());
        if (!stream.isEmpty()) {
            request.header("Bandera-Stream", stream);
        }
        return Document.parse(call(calls, request, Time.NEVER, head -> true).text);
    }

    /** Opens or renews a standby, and returns its lifetime in milliseconds, or 0 if the node declines. */
    public long holdStandby(String node) throws NodeException, InterruptedException {
        HttpRequest.Builder request = request(node + topologyPath, tokens.current()).header(STANDBY, "1");
        return millis(call(streams, request, Time.NEVER, head -> millis(head.headers(), STANDBY) > 0).headers, STANDBY);
    }

    /** Sends an acknowledgement. A failure closes the connection, so a load balancer can choose another node. */
    public void acknowledge(String node, String token, Map<String, Object> body)
            throws NodeException, InterruptedException {
        HttpRequest.Builder request = post(node, "/acknowledgements", token, Json.write(body));
        call(calls, request, Time.NEVER, head -> head.statusCode() / 100 == 2);
    }

    /** Sends a report, and returns the receipt. */
    public Document report(String node, String body, long deadline) throws NodeException, InterruptedException {
        return parseOrEmpty(call(calls, post(node, "/reports", tokens.current(), body), deadline, head -> true).text);
    }

    /** Releases the connections. Call it once. */
    public void close() {
        streams.close();
        calls.close();
    }

    private Reply call(Pool pool, HttpRequest.Builder request, long until, Predicate<HttpResponse.ResponseInfo> keeps)
            throws NodeException, InterruptedException {
        try {
            Pool.Response response = pool.send(request, Math.min(until, Time.now() + Time.SILENCE_MAX), keeps);
            try (Body body = response.body()) {
                checkStatus(response);
                return new Reply(response.headers(), new String(body.readNBytes(RESPONSE_BYTES_MAX), UTF_8));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw NodeException.of(e);
        }
    }

    private void checkStatus(Pool.Response response) throws NodeException {
        int status = response.statusCode();
        if (status == 401) {
            tokens.forget();
        }
        if (status / 100 != 2) {
            long retryAfter = Math.min(millis(response.headers(), "Retry-After"), RETRY_AFTER_MAX);
            throw new NodeException(status, "HTTP status " + status + detail(response), retryAfter);
        }
    }

    private static String detail(Pool.Response response) {
        try {
            Document problem = parseOrEmpty(new String(response.body().readNBytes(PROBLEM_BYTES_MAX), UTF_8));
            String token = header(response.request().headers(), "Authorization").replace("Bearer ", "");
            return problem.get("detail") instanceof String text ? ": " + text.replace(token, "(token)") : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** Parses the body of a response whose status says enough. A proxy can send HTML. */
    private static Document parseOrEmpty(String text) {
        try {
            return Document.parse(text);
        } catch (IllegalArgumentException e) {
            return Document.of(Map.of());
        }
    }

    private HttpRequest.Builder post(String node, String path, String token, String body) {
        return request(node + environmentPath + path, token).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private static HttpRequest.Builder request(String url, String token) {
        return HttpRequest.newBuilder(URI.create(url)).headers("Authorization", "Bearer " + token,
                "Bandera-SDK", "java/" + BanderaClient.VERSION, "Bandera-Level", String.valueOf(Definition.LEVEL));
    }

    private static String header(HttpHeaders headers, String name) {
        return headers.firstValue(name).orElse("");
    }

    private static long millis(HttpHeaders headers, String name) {
        String seconds = header(headers, name);
        return seconds.matches("[0-9]{1,9}") ? Long.parseLong(seconds) * 1_000 : 0;
    }

    private static String encode(String name) {
        return URLEncoder.encode(Text.name(name), UTF_8).replace("+", "%20");
    }

    private static String hostName() {
        // InetAddress also resolves the name, which can take seconds or fail.
        Path linux = Path.of("/proc/sys/kernel/hostname");
        try {
            return Files.isReadable(linux)
                    ? new String(TextFiles.start(linux, 256), UTF_8).strip() : InetAddress.getLocalHost().getHostName();
        } catch (IOException e) {
            return "";
        }
    }

    /** An open stream: its decompressed content, the body underneath, and the token that opened it. */
    public record Events(InputStream content, Body body, String token) {}

    private record Reply(HttpHeaders headers, String text) {}
}
