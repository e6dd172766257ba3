internal import BanderaWire
internal import Flags
package import Gateway
internal import Service

/// The paths for monitoring systems and load balancers.
package enum MonitoringPath: String {
    case metrics, livez, healthz, readyz
}

/// Serves metrics and health probes.
struct MonitoringDoor: WebDoor {
    let loop: ClientLoop

    var takesTokens: Bool { false }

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
        guard path != .metrics else { return self.loop.scrape(for: call) { respond(.metrics($0)) } }
        // Even liveness goes through the consensus loop: a node is useless if that loop hangs.
        let pending = self.loop.askNodes(for: call) { report in
            let state = self.loop.readiness(report)
            guard path == .readyz else { return respond(.text(200, "ok")) }
            respond(.text(state == .ready ? 200 : 503, state.rawValue))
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
}

extension WebResponse {
    /// The response to a scrape, whose text is `nil` if the node stops.
    static func metrics(_ text: String?) -> WebResponse {
        text.map { .uncached(200, $0, type: PrometheusText.contentType) } ?? .text(503, "stopping")
    }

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
