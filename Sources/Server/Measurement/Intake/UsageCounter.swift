internal import BanderaClientProtocol
internal import BanderaUsage
internal import BanderaWire
internal import FlagStore
package import Flags
package import Replica
package import Service
package import Subscribers
internal import Synchronization

/// The events and calls that a node has counted, until they are replicated; its client loops share it.
///
/// What it holds when the process is killed is lost: no more than some seconds' worth.
package final class UsageCounter: Sendable {
    /// What is known of the delivery of an urgent change so far.
    private struct Delivery {
        var watchers: UInt64 = 0
        var acknowledged: UInt64 = 0
        var milliseconds: UInt32 = 0
        var loopCount = 0
    }

    private struct State {
        var aggregator: UsageAggregator
        var posting: UsagePosting
        var deliveries: [Revision: Delivery] = [:]
        /// Whether it is known how an urgent change was delivered, and nobody was told.
        var hasDelivery = false
    }

    /// The reports that wait for their commit.
    let waitingReports = ConcurrencyLimit(
        perOrganization: MeasurementLimits.waitingReportsMax,
        refusal: .tooManyEvents
    )
    let keeper: EventKeeper
    let reads: FlagReads
    private let serverEvents = EventQueue()
    private let publicEvents = EventQueue()
    private let node: UInt64
    private let region: String
    /// How many client loops there are: each tells of every urgent change.
    private let loopCount: Int
    private let state: Mutex<State>

    package init(
        node: UInt64,
        region: String,
        loopCount: Int,
        keeper: EventKeeper,
        reads: FlagReads,
        admission: GrowthAdmission
    ) {
        self.keeper = keeper
        self.reads = reads
        self.node = node
        self.region = region
        self.loopCount = loopCount
        let posting = UsagePosting(batchers: [
            EventBatcher(self.publicEvents, node: node, isPublic: true, admission: admission) {
                keeper.submit($0)
            },
            EventBatcher(self.serverEvents, node: node, isPublic: false, admission: admission) {
                keeper.submit($0)
            },
        ])
        self.state = Mutex(State(aggregator: UsageAggregator(node: node), posting: posting))
    }

    // MARK: What is counted

    /// The queue for the reports of servers, or of `client_sdk` tokens.
    func queue(for report: CountedReport) -> EventQueue {
        report.isPublic ? self.publicEvents : self.serverEvents
    }

    /// Counts a call that was refused for lack of rights.
    package func denied(_ call: CallCount) {
        self.state.withLock { $0.aggregator.denied.add(call) }
    }

    /// Counts a call by which a person read something.
    package func read(_ call: CallCount) {
        self.state.withLock { $0.aggregator.reads.add(call) }
    }

    /// Takes what one client loop knows of the delivery of an urgent change; the last loop's word
    /// completes the report.
    package func delivered(_ delivery: UrgentDelivery) {
        self.state.withLock { state in
            var sum = state.deliveries[delivery.revision] ?? Delivery()
            sum.watchers += UInt64(delivery.watchers)
            sum.acknowledged += UInt64(delivery.acknowledged)
            sum.milliseconds = max(sum.milliseconds, delivery.milliseconds)
            sum.loopCount += 1
            state.deliveries[delivery.revision] = sum
            if sum.loopCount >= self.loopCount {
                self.complete(delivery.revision, &state)
            } else if state.deliveries.count > MeasurementLimits.deliveriesPendingMax,
                let oldest = state.deliveries.keys.min()
            {
                // A loop that was given a snapshot instead of the change never tells of it.
                self.complete(oldest, &state)
            }
        }
    }

    private func complete(_ revision: Revision, _ state: inout State) {
        guard let sum = state.deliveries.removeValue(forKey: revision) else { return }
        state.hasDelivery = true
        state.aggregator.add(
            DeliveryReport(
                alert: revision,
                delivery: Alert.Delivery(
                    region: self.region,
                    node: self.node,
                    watchers: UInt32(clamping: sum.watchers),
                    acknowledged: UInt32(clamping: sum.acknowledged),
                    milliseconds: sum.milliseconds
                )
            )
        )
    }

    // MARK: What is replicated

    /// What is to be written now, if anything.
    func next(
        _ occasion: UsagePosting.Occasion,
        _ store: FlagStore,
        now: Timestamp
    ) -> WriteRequest? {
        self.state.withLock { state in
            let request = state.posting.next(&state.aggregator, occasion, store, now: now)
            if case .recordUsage(let batch)? = request?.command, !batch.deliveries.isEmpty {
                state.hasDelivery = false
            }
            return request
        }
    }

    /// Whether people wait for what is known: how an urgent change was delivered.
    var isPressing: Bool { self.state.withLock { $0.hasDelivery } }

    /// Whether more waits than one batch holds.
    var isBehind: Bool { self.state.withLock { $0.posting.isBehind } }

    /// Whether the last write left events behind that are due.
    var hasBacklog: Bool { self.state.withLock { $0.posting.hasBacklog } }

    /// The events that this node has not counted, by cause.
    var uncounted: [EventCount] {
        self.state.withLock { $0.posting.batchers.reduce(into: []) { $0.add($1.uncounted) } }
    }

    /// Fails the reports that wait for their commit, because the node stops.
    func abandon() { self.state.withLock { $0.posting.abandon() } }

    /// Whether everything was replicated.
    var isEmpty: Bool {
        self.state.withLock { $0.posting.isEmpty && $0.aggregator.isEmpty }
    }

    /// Takes the answer to what `next` gave last.
    func answered(_ result: Result<Outcome, Status>) {
        self.state.withLock { $0.posting.answered(result, &$0.aggregator) }
    }
}
