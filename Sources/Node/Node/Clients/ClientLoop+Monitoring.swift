internal import BanderaClientProtocol
internal import Flags
internal import NIOCore
internal import PeerProtocol
internal import Replica
internal import Service
internal import Synchronization

/// The readiness and the metrics of the node, for all doors.
extension ClientLoop {
    func readiness(_ report: NodesReport) -> Readiness.State {
        guard let own = report.view(of: self.services.local.id)?.vitals else { return .starting }
        let commit = report.view(of: own.leader)?.vitals?.commit
        return self.services.metrics.readiness.withLock {
            $0.observe(own.condition, applied: own.applied, leaderCommit: commit)
        }
    }

    /// Passes the text of `/metrics` to `finish` on this loop; `nil` if the node stops.
    func scrape(for call: (any ServiceCall)?, then finish: @escaping (String?) -> Void) {
        let finish = Scrape.limitingWait(of: self.services, on: self.eventLoop, finish)
        let pending = self.askNodes(for: call) { report in
            let scrape = Scrape(
                node: self.services,
                report: report,
                readiness: self.readiness(report),
                isDrillRunning: self.profile.drill(in: self.store, at: self.now) != nil
            )
            self.spawn(for: nil) {
                try await scrape.node.workers.run(.io) { scrape.render() }
            } then: {
                finish(try? $0.get())
            }
        }
        call?.userState = pending
    }

    /// Answers a `DiagnoseRequest`, also while other threads of the node hang.
    func diagnose(for call: any ServiceCall) {
        call.isStale = false
        self.scrape(for: call) { metrics in
            call.answer(
                DiagnoseResponse(
                    version: ProductVersion.text,
                    commit: ProductVersion.commit ?? "",
                    settings: self.services.configuration.shareableSettings.json,
                    metrics: Array((metrics ?? Scrape.partial(of: self.services)).utf8)
                )
            )
        }
    }
}
