package bandera.internal.connection;

import bandera.BanderaException;
import bandera.ErrorCode;
import bandera.internal.transport.NodeException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The last failure at each URL since the client was live. It performs no I/O and reads no clock. */
final class Trouble {
    private static final int CAUSES_MAX = 3;

    private final Map<String, Attempt> attempts = new TreeMap<>();
    // A node's rejection says more than any other failure.
    private BanderaException rejection;

    /** Returns the problem to report, or null: a rejection at once, and an outage after all URLs were tried. */
    BanderaException add(String url, NodeException failure, List<String> urls, long now) {
        attempts.keySet().retainAll(urls);
        attempts.put(url, new Attempt(failure, now));
        if (failure.code() != ErrorCode.UNAVAILABLE) {
            rejection = failure.at(url);
            return rejection;
        }
        return rejection == null && allFailedSince(urls, 0)
                ? new BanderaException(ErrorCode.UNAVAILABLE, "no node is reachable" + causes(), failure) : null;
    }

    /** Returns the rejection that waiting cannot mend, or null. */
    BanderaException refusal() {
        return rejection == null || rejection.getCode() == ErrorCode.PROTOCOL_VIOLATION ? null : rejection;
    }

    boolean allFailedSince(List<String> urls, long time) {
        return urls.stream().allMatch(url -> attempts.containsKey(url) && attempts.get(url).time >= time);
    }

    boolean allRejectToken(List<String> urls) {
        return allFailedSince(urls, 0) && urls.stream().allMatch(url -> attempts.get(url).failure.rejectsToken());
    }

    boolean hasCutOffNode() {
        return attempts.values().stream().anyMatch(attempt -> attempt.failure.status() == 503);
    }

    /** Returns some failures as the end of a message. */
    String causes() {
        StringJoiner causes = new StringJoiner("; ", " (", ")").setEmptyValue("");
        attempts.keySet().stream().limit(CAUSES_MAX)
                .forEach(url -> causes.add(url + ": " + attempts.get(url).failure.getMessage()));
        return causes.toString();
    }

    private record Attempt(NodeException failure, long time) {}
}
