internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Logging
internal import Node
internal import Service

extension MountedDoors {
    /// The doors that applications use.
    init(on relay: RelayLoop, requestLog: RequestLog) {
        let id = relay.configuration.id
        let region = relay.configuration.region
        let binary = BinaryDoor(
            host: relay,
            metrics: relay.metrics,
            logger: relay.logger,
            drills: nil,
            founders: nil
        )
        let web = WebRouter(
            host: relay,
            doors: [
                OFREPDoor(host: relay),
                OTLPDoor(host: relay, joiner: TraceJoiner()),
                APIDoor(host: relay, streams: relay.streams),
                RelayMonitoringDoor(relay: relay),
            ],
            node: id,
            region: region,
            metrics: relay.metrics,
            requestLog: requestLog
        )
        self.init(binary: binary, web: web)
    }
}

/// Serves a relay's metrics and health probes, and says that there is nothing else.
private struct RelayMonitoringDoor: WebDoor {
    let relay: RelayLoop

    var takesTokens: Bool { false }

    func serves(_ path: [String]) -> Bool { true }

    func answer(_ call: WebCall) {
        let names = call.request.address.path
        guard names.count == 1, let path = MonitoringPath(rawValue: names[0]) else {
            let message =
                "this is a relay, which serves /ofrep/v1, /v1/traces, gRPC and SDKs; the rest is on the nodes"
            return call.refuse(Status(code: .notFound, message: message))
        }
        guard call.request.verb == "GET" else { return call.refuse(.notAllowed(["GET", "HEAD"])) }
        switch path {
        case .livez, .healthz: call.respond(.text(200, "ok"))
        case .readyz:
            // Old flags are better than none, and all relays lose the cluster together.
            let lacking = self.relay.feeds.values.filter { !$0.isServing }.map(
                \.environment.description
            )
            let isReady =
                lacking.count < self.relay.feeds.count
                && self.relay.feeds.values.allSatisfy { $0.isServing || $0.refusal != nil }
            let state =
                lacking.isEmpty
                ? self.relay.isStale ? "stale" : "ok"
                : "lacks \(lacking.count) of \(self.relay.feeds.count) environments"
            call.respond(.text(isReady ? 200 : 503, state))
        case .metrics:
            guard let hash = self.relay.configuration.web?.metricsTokenHash,
                hash == call.credentials.tokenHash
            else {
                let message = "/metrics needs the token of \"web.metrics_token_sha256\""
                return call.refuse(Status(code: .unauthenticated, message: message))
            }
            call.respond(.uncached(200, self.metrics, type: PrometheusText.contentType))
        }
    }

    private var metrics: String {
        var text = PrometheusText()
        let configuration = self.relay.configuration
        let labels: PrometheusText.Labels = [
            ("relay", configuration.name), ("region", configuration.region),
            ("version", ProductVersion.text),
        ]
        text.add("bandera_relay_info", "Identity of the relay.", samples: [(labels, 1)])
        let feeds = self.relay.feeds.values.sorted { $0.environment < $1.environment }
        func add(_ name: String, _ help: String, _ value: (RelayFeed) -> Double) {
            text.add(
                name,
                help,
                by: "environment",
                feeds.map { ($0.environment.description, value($0)) }
            )
        }
        add("bandera_relay_serving", "Whether the relay has the flags and credentials.") {
            $0.isServing ? 1 : 0
        }
        add("bandera_relay_stale", "Whether the flags may be old.") { $0.isStale ? 1 : 0 }
        add("bandera_relay_revision", "The revision of the flags.") {
            Double($0.store.applied.rawValue)
        }
        let counts = self.relay.usageCounts
        text.add(
            "bandera_relay_evaluations_total",
            "Served evaluations that count as usage, by whether they reached the cluster.",
            by: "result",
            [("forwarded", Double(counts.forwarded)), ("lost", Double(counts.lost))]
        )
        text.addClients([self.relay.metrics], region: configuration.region)
        text.addProcess()
        return text.text
    }
}
