package bandera.internal.connection;

import bandera.internal.base.Time;
import bandera.internal.json.Document;
import bandera.internal.transport.Settings;
import bandera.internal.transport.Urls;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The known URLs, which topologies keep up to date. */
final class Candidates {
    private final Settings settings;
    private final Map<String, Candidate> byUrl = new LinkedHashMap<>();
    private String home;

    Candidates(Settings settings, List<String> remembered) {
        this.settings = settings;
        home = settings.region();
        settings.urls().forEach(url -> byUrl.computeIfAbsent(url, Candidate::new).configured = true);
        remembered.forEach(url -> byUrl.computeIfAbsent(url, Candidate::new));
    }

    boolean isHome(Candidate c) {
        return !home.isEmpty() && home.equalsIgnoreCase(c.region);
    }

    /** Returns the home region first, then the shortest round trip, then the given order. Lagging nodes are last. */
    List<Candidate> ranked() {
        List<Candidate> ranked = new ArrayList<>(byUrl.values());
        ranked.sort(Comparator.comparing((Candidate c) -> c.lagging).thenComparing(c -> !isHome(c))
                .thenComparing(c -> c.unreachable).thenComparingLong(Candidate::roundTrip));
        return ranked;
    }

    void learn(Document topology, Candidate source, Candidate current) {
        Map<Long, Document> nodes = new LinkedHashMap<>();
        topology.objects("nodes").forEach(node -> nodes.put(node.integer("id"), node));
        // A relay lists an older sample of the relays, which can lack itself.
        if (nodes.isEmpty() || nodes.size() > Urls.COUNT_MAX || source.relay && source != current) {
            return;
        }
        home = topology.objects("region_map").stream().filter(m -> m.text("region").equalsIgnoreCase(settings.region()))
                .map(m -> m.text("served_by")).findFirst().orElse(settings.region());
        // Behind a load balancer, the stream's node is not the one that responded.
        if (source != current || source.node == 0) {
            source.node = topology.integer("answered_by");
        }
        Predicate<Candidate> pinned = c -> c.configured || c.dialing || c == current;
        nodes.forEach((id, node) -> discover(id, Urls.parse(node.text("web_url")), Urls.isSecure(source.url), pinned));
        byUrl.values().removeIf(c -> !nodes.containsKey(c.node) && !pinned.test(c));
        Map<Long, Long> estimates = estimates(topology, nodes);
        for (Candidate c : byUrl.values()) {
            Document node = nodes.get(c.node);
            if (node != null) {
                c.region = node.text("region");
                c.relay = node.is("relay");
                c.unreachable = "unreachable".equals(node.text("health"));
                c.lagging = "lagging".equals(node.text("health"));
                c.estimate = estimates.getOrDefault(c.node, Time.NEVER);
            }
        }
    }

    /** A node with a configured URL keeps it, because the advertised one may not work from here. */
    private void discover(long id, String url, boolean needsTls, Predicate<Candidate> pinned) {
        if (byUrl.containsKey(url)) {
            byUrl.get(url).node = id;
        } else if (url != null && settings.discover() && (!needsTls || Urls.isSecure(url))) {
            byUrl.values().removeIf(c -> c.node == id && !pinned.test(c));
            if (byUrl.size() < Urls.COUNT_MAX && byUrl.values().stream().noneMatch(c -> c.node == id)) {
                byUrl.computeIfAbsent(url, Candidate::new).node = id;
            }
        }
    }

    /** Returns the shortest round trip from the home region to each node. */
    private Map<Long, Long> estimates(Document topology, Map<Long, Document> nodes) {
        Map<Long, Long> estimates = new HashMap<>();
        for (Document trip : topology.objects("round_trips")) {
            Document from = nodes.get(trip.integer("from"));
            if (from != null && home.equalsIgnoreCase(from.text("region")) && trip.integer("microseconds") > 0) {
                estimates.merge(trip.integer("to"), trip.integer("microseconds") / 1_000, Math::min);
            }
        }
        return estimates;
    }
}
