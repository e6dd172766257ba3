internal import BanderaWire
internal import Flags
package import Gateway
internal import PeerProtocol
internal import Replica
internal import Service
internal import Synchronization

/// The paths for monitoring systems and load balancers.
package enum MonitoringPath: String {
    case metrics, livez, healthz, readyz
}

/// Serves metrics and health probes.
struct MonitoringDoor: WebDoor {
    let loop: ClientLoop

    func serves(_ path: [String]) -> Bool {
        path.count == 1 && MonitoringPath(rawValue: path[0]) != nil
    }

    func answer(_ call: WebCall) {
        guard let path = call.request.address.path.first.flatMap(MonitoringPath.init(rawValue:))
        else {
            return call.refuse(.noSuchPath)
        }
        do throws(Status) {
            guard call.request.verb == "GET" else { throw .notAllowed(["GET", "HEAD"]) }
            if path == .metrics { try self.authorizeScrape(call) }
        } catch {
            return call.refuse(error)
        }
        self.probe(path, for: call) { call.respond($0) }
    }

    /// Finds the response at a path, and passes it to `respond` on this loop.
    func probe(_ path: MonitoringPath, for call: WebCall?, respond: @escaping (WebResponse) -> Void)
    {
        // Even liveness goes through the consensus loop: a node is useless if that loop hangs.
        let pending = self.loop.askNodes(for: call) { report in
            let state = self.readiness(report)
            switch path {
            case .livez, .healthz: respond(.text(200, "ok"))
            case .readyz: respond(.text(state == .ready ? 200 : 503, state.rawValue))
            case .metrics:
                self.send(
                    Scrape(
                        node: self.loop.services,
                        report: report,
                        readiness: state,
                        isDrillRunning: self.loop.profile.drill(
                            in: self.loop.store,
                            at: self.loop.now
                        ) != nil
                    ),
                    to: respond
                )
            }
        }
        call?.userState = pending
    }

    /// Metrics show the activity of all tenants together, so no tenant may read them.
    private func authorizeScrape(_ call: WebCall) throws(Status) {
        if let hash = self.loop.services.configuration.web?.metricsTokenHash,
            hash == call.credentials.tokenHash
        {
            return
        }
        guard try self.loop.caller(of: call).authority.permits(.manageCluster) else {
            throw Status(
                code: .permissionDenied,
                message: "this token may not read /metrics; use the metrics token or an operator's"
            )
        }
    }

    private func readiness(_ report: NodesReport) -> Readiness.State {
        guard let own = report.view(of: self.loop.services.local.id)?.vitals else {
            return .starting
        }
        let commit = report.view(of: own.leader)?.vitals?.commit
        return self.loop.services.metrics.readiness.withLock {
            $0.observe(own.condition, applied: own.applied, leaderCommit: commit)
        }
    }

    private func send(_ scrape: Scrape, to respond: @escaping (WebResponse) -> Void) {
        self.loop.spawn(for: nil) {
            try await scrape.node.workers.run(.io) { scrape.render() }
        } then: { result in
            guard case .success(let text) = result else { return respond(.text(503, "stopping")) }
            respond(.uncached(200, text, type: PrometheusText.contentType))
        }
    }
}

extension WebResponse {
    /// One line for a probe.
    package static func text(_ status: Int, _ line: String) -> WebResponse {
        .uncached(status, line + "\n", type: "text/plain; charset=utf-8")
    }

    package static func uncached(_ status: Int, _ text: String, type: String) -> WebResponse {
        WebResponse(
            status: status,
            headers: [("content-type", type), ("cache-control", "no-store")],
            body: Array(text.utf8)
        )
    }
}
