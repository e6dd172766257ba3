internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import NIOCore
internal import NIOPosix
internal import PeerProtocol
internal import Replica
internal import Service
internal import Synchronization

/// The paths for monitoring systems and load balancers.
enum MonitoringPath: String {
    case metrics, livez, readyz
}

/// Serves metrics and health probes.
extension ClientLoop {
    func answerMonitoring(_ call: WebCall, at path: MonitoringPath) {
        do throws(Status) {
            guard call.request.verb == "GET" else { throw .notAllowed(["GET", "HEAD"]) }
            if path == .metrics { try self.authorizeScrape(call) }
        } catch {
            return call.refuse(error)
        }
        // Even liveness goes through the consensus loop: a node is useless if that loop hangs.
        let pending = PendingCall.nodes(call) { report in
            let state = self.readiness(report)
            switch path {
            case .livez: call.respond(Self.response(200, "ok\n"))
            case .readyz:
                call.respond(Self.response(state == .ready ? 200 : 503, state.rawValue + "\n"))
            case .metrics:
                self.send(
                    Scrape(node: self.surroundings, report: report, readiness: state),
                    to: call
                )
            }
        }
        self.ask(pending) { .nodes($0) }
    }

    /// Metrics show the activity of all tenants together, so no tenant may read them.
    private func authorizeScrape(_ call: WebCall) throws(Status) {
        if let hash = self.surroundings.web?.metricsTokenHash, hash == call.credentials.tokenHash {
            return
        }
        guard try self.caller(of: call).authority.permits(.manageCluster) else {
            throw Status(
                code: .permissionDenied,
                message: "this token may not read /metrics; use the metrics token or an operator's"
            )
        }
    }

    private func readiness(_ report: NodesReport) -> Readiness.State {
        guard let own = report.view(of: self.surroundings.local.id)?.vitals else {
            return .starting
        }
        let commit = report.view(of: own.leader)?.vitals?.commit
        return self.surroundings.metrics.readiness.withLock {
            $0.observe(own.condition, applied: own.applied, leaderCommit: commit)
        }
    }

    private func send(_ scrape: Scrape, to call: WebCall) {
        let bound = NIOLoopBound(call, eventLoop: self.eventLoop)
        let text = NIOThreadPool.singleton.runIfActive(eventLoop: self.eventLoop) {
            scrape.render()
        }
        text.whenComplete { result in
            guard case .success(let text) = result else {
                return bound.value.refuse(.answersStopped)
            }
            bound.value.respond(Self.response(200, text, type: PrometheusText.contentType))
        }
    }

    private static func response(
        _ status: Int,
        _ text: String,
        type: String = "text/plain; charset=utf-8"
    ) -> WebResponse {
        WebResponse(
            status: status,
            headers: [("content-type", type), ("cache-control", "no-store")],
            body: Array(text.utf8)
        )
    }
}

/// Measures connections, watches and writes.
extension ClientLoop {
    func connectionOpened(_ connection: ServerConnection) {
        self.metrics.count { $0.connections += 1 }
    }

    func connectionClosed(_ connection: ServerConnection, reason: TransportError) {
        self.metrics.count { $0.connections -= 1 }
    }

    func measureStart(of watch: WatchConnections.Watch) {
        self.metrics.count { $0.watchesOpened += 1 }
        // A watch of values does not receive every change, so it acknowledges some much later.
        guard watch.client?.acknowledges == true, watch.request.context == nil else { return }
        watch.pushes = self.commitTimes.open(
            watch.request.environment,
            after: max(self.store.applied, watch.request.from)
        )
    }

    func measureEnd(of watch: WatchConnections.Watch) {
        self.metrics.count { $0.watchesEnded += 1 }
        guard let cursor = watch.pushes.take() else { return }
        self.commitTimes.close(cursor, of: watch.request.environment)
    }

    /// - Parameter reply: `nil` if the client stopped waiting.
    func measureWrite(_ pending: PendingCall?, _ reply: Reply?) {
        guard case .write(let call, _, _) = pending else { return }
        if let ticket = call.userState as? PendingTicket {
            self.metrics.writes.record(since: ticket.startedAt.uptimeNanoseconds)
        }
        self.metrics.count { counts in
            switch reply?.result {
            case .judged(.done): counts.writesApplied += 1
            case .judged(.refused): counts.writesRejected += 1
            default: counts.writesFailed += 1
            }
        }
    }
}
