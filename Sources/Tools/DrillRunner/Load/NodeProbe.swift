internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Drills
internal import NIOCore

/// Asks every node how it is, again and again, and writes down when a leader is missed and replaced.
///
/// MUST only be used on its event loop.
final class NodeProbe {
    private let ids: [UInt64]
    private let links: NodeLinks
    private let recorder: DrillRecorder
    private let eventLoop: any EventLoop
    private var watch: FailoverWatch
    private var isAsking: [Bool]
    private var well: [Bool]
    private var isStopped = false
    private(set) var convergedAt: UInt64?

    init(
        _ ids: [UInt64],
        leader: UInt64?,
        _ links: NodeLinks,
        _ recorder: DrillRecorder,
        on eventLoop: any EventLoop
    ) {
        self.ids = ids
        self.links = links
        self.recorder = recorder
        self.eventLoop = eventLoop
        self.watch = FailoverWatch(nodes: ids, leader: leader)
        self.isAsking = ids.map { _ in false }
        self.well = ids.map { _ in true }
    }

    func stop() { self.isStopped = true }

    /// The nodes that are not well at the moment.
    var ailing: [UInt64] { zip(self.ids, self.well).filter { !$0.1 }.map(\.0) }

    /// Whether a node has a leader and every change.
    func isWell(_ index: Int) -> Bool { self.well[index] }

    func began(failing nodes: [UInt64]) {
        self.convergedAt = nil
        self.watch.began(failing: nodes)
    }

    func ended() { self.watch.ended() }

    /// Asks all nodes, and again after a while.
    func ask() {
        guard !self.isStopped else { return }
        let pause =
            self.watch.isExpectant
            ? DrillRunLimits.urgentProbeMilliseconds : DrillRunLimits.probeMilliseconds
        self.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(pause)) { self.ask() }
        for index in self.ids.indices where !self.isAsking[index] {
            guard let link = self.links[index] else {
                self.well[index] = false
                continue
            }
            self.isAsking[index] = true
            link.unary(
                ClientMethod.status.rawValue,
                body: StatusRequest().encode(),
                timeout: .milliseconds(DrillRunLimits.attemptMilliseconds)
            ) { result in
                self.isAsking[index] = false
                let answer = (try? result.get()).flatMap { try? StatusResponse.decode($0) }
                guard let answer else {
                    self.well[index] = false
                    return
                }
                self.heard(answer, index)
            }
        }
    }

    private func heard(_ answer: StatusResponse, _ index: Int) {
        let own = answer.nodes.first { $0.id == answer.answeredBy }
        let view = FailoverWatch.View(
            leader: answer.leader,
            term: own?.term ?? 0,
            applied: own?.applied ?? 0,
            isWell: own?.health == .healthy && answer.leader != nil
        )
        self.well[index] = view.isWell
        let node = self.ids[index]
        self.recorder.record { $0.heard(from: node, hasLeader: view.leader != nil, at: $1) }
        for news in self.watch.heard(view, from: node) { self.tell(news) }
    }

    private func tell(_ news: FailoverWatch.News) {
        self.recorder.record { recording, now in
            switch news {
            case .noticed(let node): recording.note(.noticed, node: node, at: now)
            case .elected(let node): recording.note(.elected, node: node, at: now)
            case .caughtUp(let node): recording.note(.caughtUp, node: node, at: now)
            case .converged:
                self.convergedAt = now
                recording.note(.converged, at: now)
            }
        }
    }
}

@available(*, unavailable)
extension NodeProbe: Sendable {}
