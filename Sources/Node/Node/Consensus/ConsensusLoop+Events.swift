internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Logging
internal import NIOCore
package import PeerProtocol
package import Raft
internal import Replica
internal import Service

// MARK: - What happened

extension ConsensusLoop {
    func received(_ requests: [ConsensusRequest]) {
        let now = self.now
        for request in requests {
            switch request {
            case .submit(let submission): self.replica.submit(submission, now: now)
            case .route(let call): self.replica.route(call, now: now)
            case .abandon(let call): self.replica.abandon(call)
            case .nodes(let call): self.views.append(call)
            case .read(let call): self.replica.read(call, now: now)
            case .administer(let call, let action): self.administer(call, action, now: now)
            }
        }
        self.scheduleTurn()
    }

    /// Takes a batch from a peer.
    package func received(_ batch: PeerBatch, from peer: NodeID) {
        self.replica.receive(batch, from: peer, now: self.now, wallTime: self.time.wallTime)
        if let clients = batch.vitals?.olderClients, self.links[peer] != nil {
            self.ports?.clientLevels.heard(clients, from: peer, at: self.now)
        }
        if self.replica.isFromSecondCluster(batch) { self.reportForeign(peer) }
        if let introduction = batch.introduction { self.heard(introduction, from: peer) }
        if let probe = batch.probe {
            var echo = PeerBatch()
            echo.echo = probe
            self.links[peer]?.send(echo)
        }
        if let echo = batch.echo {
            let sent = NIODeadline.uptimeNanoseconds(echo)
            let elapsed = self.time.clock.moment - sent
            if elapsed > .zero {
                self.replica.measured(
                    peer,
                    roundTripMicroseconds: UInt64(elapsed.nanoseconds / 1_000),
                    now: self.now
                )
            }
        }
        self.scheduleTurn()
    }

    /// The link to a peer has opened.
    package func peerConnected(_ peer: NodeID, format: UInt32) {
        self.logger.info("peer connected", metadata: ["peer": "\(peer.rawValue)"])
        if format < self.replica.store.cluster.format {
            self.logger.error(
                "a node runs an older release: it is sent nothing until it is upgraded",
                metadata: ["peer": "\(peer.rawValue)", "format": "\(format)"]
            )
        }
        self.replica.peerConnected(peer, format: format, now: self.now)
        self.scheduleTurn()
    }

    /// The peer dialled this node, so it can be dialled.
    package func reached(_ peer: NodeID, format: UInt32) {
        self.replica.peerReached(peer, format: format)
        self.links[peer]?.dialSoon()
    }

    /// A peer's link to this node has closed.
    package func peerClosed(_ peer: NodeID) {
        self.replica.peerClosed(peer, now: self.now)
        self.scheduleTurn()
    }

    /// The link to a peer has closed.
    package func peerDisconnected(_ peer: NodeID) {
        self.replica.peerDisconnected(peer, now: self.now)
        self.scheduleTurn()
    }

    func received(_ event: LogThread.Event) {
        switch event {
        case .persisted(let tokens, let entries):
            self.reportRoom(for: "log")
            self.logWork.appends += 1
            self.logWork.entries += UInt64(entries)
            for token in tokens { self.replica.persisted(token, now: self.now) }
        case .fetched(let request, let entries):
            self.replica.fetched(request, entries: entries, now: self.now)
        case .diskFull(let description):
            self.reportDiskFull("log", description) { $0.log.submit(.retry) }
        case .compacted(let base):
            self.logger.notice("log compacted", metadata: ["base": "\(base)"])
            self.replica.compacted(to: base)
        case .installed(let snapshot):
            self.reportRoom(for: "log")
            self.swapIn(snapshot)
        case .failed(let description):
            self.fail(NodeError(.storage, description))
        }
        self.scheduleTurn()
    }

    func received(_ event: LedgerThread.Event) {
        switch event {
        case .recorded(let revision):
            self.reportRoom(for: "record store")
            self.replica.recorded(through: revision)
        case .wanted(let revision):
            self.recordsWanted = max(self.recordsWanted ?? .zero, revision)
            self.submitRecords()
        case .diskFull(let description):
            self.reportDiskFull("record store", description) { $0.ledger.submit(.retry) }
        case .locked(let description):
            self.logger.warning(
                "another program locks the record store: the node records nothing until it lets go",
                metadata: ["error": "\(description)"]
            )
            self.retryLater("record store") { $0.ledger.submit(.retry) }
        case .durable(let revision):
            self.replica.ledgerDurable(through: revision)
        case .installed(let snapshot, let store):
            self.logger.notice(
                "a snapshot took the place of log and records",
                metadata: ["position": "\(snapshot.position)"]
            )
            self.metrics.snapshotsInstalled += 1
            self.replica.installed(snapshot, store: store, now: self.now)
        case .failed(let description):
            self.fail(NodeError(.ledger, description))
        }
        self.scheduleTurn()
    }

    func received(_ event: SnapshotSource.Event) {
        switch event {
        case .copied(let copy): self.replica.snapshotCopied(copy, now: self.now)
        case .read(let read, let bytes):
            self.replica.snapshotRead(read, bytes: bytes, now: self.now)
        }
        self.scheduleTurn()
    }

    func received(_ event: SnapshotSink.Event) {
        switch event {
        case .written(let name, let offset, let succeeded):
            self.replica.snapshotWritten(
                name,
                through: offset,
                succeeded: succeeded,
                now: self.now
            )
        case .finished(let name, let succeeded):
            self.replica.snapshotFinished(name, succeeded: succeeded, now: self.now)
        }
        self.scheduleTurn()
    }

    /// The second half of an install, once nothing reads the old record store any more: a copy of
    /// it that ends later would tidy up beside the new one.
    private func swapIn(_ snapshot: SnapshotPosition) {
        guard let ports = self.ports else { return }
        let ledger = ports.ledger
        let source = ports.source
        ports.backups.suspend { resume in
            source.quiesce {
                ledger.submit(.install(snapshot))
                resume()
            }
        }
    }

    private func administer(_ call: CallID, _ action: ClusterAction, now: Tick) {
        let views = self.replica.nodes(now)
        guard let change = AdministrationChange(action, views: views, self.replica.topology) else {
            self.refusals.append(
                Reply(call: call, result: .failed(Status.noSuccessor))
            )
            return
        }
        self.replica.administer(call, change, now: now)
    }
}
