internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Node
internal import Relaying
internal import Replica
internal import Service
internal import Subscribers

/// How a relay tells its upstream who subscribes, and how far each has got.
extension RelayFeed {
    struct Sharing {
        fileprivate var isBusy = false
        /// The revision that the relay and all its subscribers had in the last roster.
        fileprivate var settled = Revision.zero
        /// Whether something was received, sent or acknowledged since.
        var hasProgress = false
    }

    /// Has the roster sent again if the upstream may wait for a subscriber that has advanced.
    func noteProgress() {
        guard !self.sharing.isBusy, exchange(&self.sharing.hasProgress, with: false),
            self.sharing.settled < inPlace(&self.watches.hub, { $0.changed(self.environment) })
        else { return }
        self.relay.subscribers.reshare(self.environment)
    }

    /// Sends the rosters that have changed: its own, and those of the relays that it feeds.
    func shareRosters() {
        guard !self.sharing.isBusy, self.isServing, self.upstream.isConnected else { return }
        self.sharing.isBusy = true
        let (directory, workers) = (self.relay.subscribers, self.relay.workers)
        let (environment, applied, now) = (self.environment, self.store.applied, self.relay.now)
        self.relay.spawn(for: nil) {
            try await workers.run(.query(of: environment.organization)) {
                directory.takeUnshared(of: environment, applied: applied, now: now)
            }
        } then: { result in
            let rosters = (try? result.get()) ?? []
            if let own = rosters.first(where: { $0.id == directory.id }) {
                let open = own.subscribers.filter(\.state.isOpen)
                self.sharing.settled = open.reduce(applied) { min($0, $1.revision) }
            }
            self.send(rosters[...])
        }
    }

    private func send(_ rosters: ArraySlice<SubscriberRoster>) {
        let batch = rosters.prefix(RelayTiming.rostersInFlightMax)
        var missing = batch.count
        self.sharing.isBusy = missing > 0
        for roster in batch {
            self.upstream.call(roster, timeout: RelayTiming.callTimeout) { result in
                // An earlier release takes none.
                if case .failure(let status) = result, status.code != .unimplemented {
                    self.relay.subscribers.reshare(self.environment, includingKept: true)
                }
                missing -= 1
                if missing == 0 { self.send(rosters.dropFirst(batch.count)) }
            }
        }
    }
}

/// Acknowledgements that a balancer has sent to another server than that of their stream.
extension RelayLoop {
    func deliver(_ acknowledgement: StreamAcknowledgement, then finish: @escaping (Status?) -> Void)
    {
        let failure = self.deliverHere(acknowledgement)
        guard acknowledgement.server != self.configuration.id,
            let feed = self.feeds[acknowledgement.environment],
            feed.forwardedCount < RelayTiming.acknowledgementsInFlightMax
        else { return finish(failure) }
        feed.forwardedCount += 1
        feed.upstream.call(acknowledgement, timeout: RelayTiming.callTimeout) { result in
            feed.forwardedCount -= 1
            guard failure != nil, case .failure(let status) = result else { return finish(nil) }
            finish(status.code == .notFound ? status : .streamOutOfReach)
        }
    }

    /// Takes an acknowledgement to a stream of this relay, or of one that it feeds.
    @discardableResult
    func deliverHere(_ acknowledgement: StreamAcknowledgement) -> Status? {
        guard acknowledgement.server != self.configuration.id else {
            return self.streams.deliver(acknowledgement)
        }
        return self.registry.post(acknowledgement, now: self.now) ? nil : .streamOutOfReach
    }
}
