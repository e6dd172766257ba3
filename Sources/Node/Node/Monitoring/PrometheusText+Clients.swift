internal import Service

extension PrometheusText {
    /// Writes what nodes and relays measure of their clients.
    package mutating func addClients(_ loops: [ClientMetrics], region: String) {
        let counts = loops.map(\.counts)
        self.add("bandera_requests_total", "API calls over all protocols.", counts.sum(\.requests))
        self.add(
            "bandera_requests_denied_total",
            "API calls without valid credentials or permissions.",
            counts.sum(\.denied)
        )
        self.add(
            "bandera_evaluation_requests_total",
            "API calls that evaluate one flag or all flags.",
            counts.sum(\.evaluations)
        )
        self.add(
            "bandera_http_responses_total",
            "HTTP responses.",
            samples: ResponseCounts.samples(of: counts.map(\.responses))
        )
        self.add(
            "bandera_client_connections",
            "Connections to the client port.",
            counts.sum(\.connections)
        )
        self.add(
            "bandera_client_handshake_failures_total",
            "Connections to the client port that ended during the TLS or protocol handshake.",
            counts.sum(\.handshakeFailures)
        )
        self.add(
            "bandera_watches",
            "Open watches.",
            counts.sum { $0.watchesOpened - $0.watchesEnded }
        )
        self.add("bandera_watches_opened_total", "Watches opened.", counts.sum(\.watchesOpened))
        self.add(
            "bandera_push_duration_seconds",
            "Time from the commit of a change on this node to a client's acknowledgement.",
            labels: [("region", region)],
            histograms: loops.map(\.pushes.histogram)
        )
    }
}

extension [ClientMetrics.Counts] {
    func sum(_ value: (Element) -> Int) -> Double { Double(self.map(value).reduce(0, +)) }
}
