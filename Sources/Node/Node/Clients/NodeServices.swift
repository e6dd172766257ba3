internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Logging
internal import Measurement
internal import PeerProtocol
internal import Relaying
internal import Service
internal import Subscribers

/// The parts of a node that its client loops share.
struct NodeServices: Sendable {
    @Indirect private(set) var configuration: NodeConfiguration
    let profile: NodeProfile
    /// Tells this start of the node from earlier ones.
    let incarnation: UInt64
    let features: NodeFeatures
    let runtime: any NodeRuntime
    let time: NodeTime
    let certificates: NodeCertificates
    let ledger: LedgerThread
    let workers: Workers
    let metrics: NodeMetrics
    let requestLog: RequestLog
    let streams: SDKStreams
    let transfers = Transfers()
    let watches = WatchCounts()
    /// Hands requests to the consensus loop.
    let ask: @Sendable ([ConsensusRequest]) -> Void

    var local: Member { self.profile.local }
    var logger: Logger { self.profile.logger }
    /// Counts events, and calls for the audit log.
    var usage: UsageCounter { self.features.measurement.usage }

    /// Takes an acknowledgement to a stream of this node, or of a relay that it feeds.
    func deliver(_ acknowledgement: StreamAcknowledgement) -> Status? {
        guard acknowledgement.server != self.profile.id else {
            return self.streams.deliver(acknowledgement)
        }
        return self.features.relays.post(acknowledgement, now: self.time.now)
            ? nil : .streamOutOfReach
    }
}
