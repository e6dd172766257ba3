internal import BanderaSDKProtocol
internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import NIOCore

/// Dials, probes, and what becomes of connections.
extension ClientDriver {
    /// Opens the connection that is to carry the watch.
    func dial(_ endpoint: Endpoint) {
        guard let dialer = self.dialer else { return }
        if let connection = self.takeStandby(at: endpoint.address) {
            return self.connected(endpoint, connection)
        }
        let future = dialer.dial(endpoint, on: self.eventLoop).hop(to: self.eventLoop)
        future.assumeIsolated().whenComplete { result in
            switch result {
            case .success(let connection): self.connected(endpoint, connection)
            case .failure(let error):
                self.attemptFailed(endpoint.address, BanderaError(dialing: error))
                self.plan.failed(endpoint.address, now: self.now, using: &self.generator)
            }
            self.advance()
        }
    }

    /// A node could not be reached, or refused this client.
    func attemptFailed(_ address: String, _ error: BanderaError) {
        guard !self.isStopped else { return }
        // A client that is away tries home now and then: that is no trouble.
        guard self.plan.current == nil || error.isFinal else { return }
        let known = self.plan.addresses
        let news = self.trouble.failed(address, error, known: known)
        // A client that was connected tells of an absence by `disconnected` and `stale`.
        if let news, news.isFinal || !self.receiver.hasBasis { self.tell(.failed(news)) }
        self.outputs.waiters.note(trouble: self.trouble.causes)
        guard let verdict = self.trouble.verdict(known: known) else { return }
        if self.tap == nil, self.watch == nil, self.freshness == .live { self.becomeStale() }
        self.refuseContext(verdict)
        self.outputs.waiters.giveUp(verdict)
    }

    /// Measures how far `endpoint` is and whether it serves, without moving to it.
    func probe(_ endpoint: Endpoint) {
        guard let dialer = self.dialer else { return }
        if let watch = self.watch, watch.address == endpoint.address {
            return self.askTopology(of: watch.address, on: watch.connection) {}
        }
        let future = dialer.dial(endpoint, on: self.eventLoop, isLook: true).hop(to: self.eventLoop)
        future.assumeIsolated().whenComplete { result in
            guard case .success(let connection) = result else {
                self.plan.probed(endpoint.address, roundTrip: nil, now: self.now)
                return self.advance()
            }
            self.askTopology(of: endpoint.address, on: connection) { connection.close() }
        }
    }

    private func connected(_ endpoint: Endpoint, _ connection: TransportConnection) {
        let address = endpoint.address
        guard self.plan.connected(address, roundTrip: nil, now: self.now) else {
            return connection.close()
        }
        self.plan.identified(
            address,
            node: connection.peerSettings.nodeID,
            region: connection.peerSettings.region
        )
        self.use(connection, at: address)
        self.tell(.connected(self.plan.current ?? endpoint))
    }

    /// Continues the watch and the reports on a connection.
    func use(_ connection: TransportConnection, at address: String) {
        self.shownToken = connection.token
        self.connections[address] = connection
        connection.closeFuture.hop(to: self.eventLoop).assumeIsolated().whenComplete { _ in
            self.closed(address, connection, retryAfter: 0)
        }
        connection.goawayFuture.hop(to: self.eventLoop).assumeIsolated().whenSuccess { goaway in
            self.plan.goingAway(
                address,
                retryAfter: Int64(goaway.retryAfterMilliseconds),
                now: self.now,
                using: &self.generator
            )
            self.advance()
        }
        self.openWatch(on: connection, address: address)
        self.outbox.reconnected(to: address)
        self.refreshTopology(of: address, on: connection)
        self.keepStandby()
    }

    /// The connection is gone, or is to be given up: the plan looks for another.
    func closed(_ address: String, _ connection: TransportConnection, retryAfter: Int64) {
        guard self.connections[address] === connection else { return }
        self.connections[address] = nil
        connection.close()
        if self.watch?.connection === connection {
            self.watch = nil
            self.disconnected()
            if !self.isStopped { self.tell(.disconnected) }
        }
        self.plan.closed(address, retryAfter: retryAfter, now: self.now, using: &self.generator)
        self.advance()
    }

    private func refreshTopology(of address: String, on connection: TransportConnection) {
        self.askTopology(of: address, on: connection) {
            guard !self.isStopped, self.watch?.connection === connection else { return }
            self.lookAtExpiry(on: connection)
            self.timers.topology?.cancel()
            self.timers.topology = self.schedule(
                at: self.now + ClientLimits.topologyIntervalMilliseconds
            ) { driver in
                driver.signal()
                driver.refreshTopology(of: address, on: connection)
            }
        }
    }

    /// Asks who the nodes are; the time that it takes is the round trip.
    private func askTopology(
        of address: String,
        on connection: TransportConnection,
        then: @escaping () -> Void
    ) {
        let start = self.eventLoop.now
        let timeout = self.configuration.timing.callTimeout.wholeMilliseconds
        let request = TopologyRequest(
            environment: self.configuration.environment.description,
            region: self.configuration.region
        )
        connection.unary(
            ClientMethod.topology.rawValue,
            body: request.encode(),
            timeout: .milliseconds(timeout)
        ) { result in
            let elapsed = (self.eventLoop.now - start).nanoseconds / 1_000
            if case .success(let bytes) = result, var topology = Self.topology(bytes) {
                if self.watch?.connection === connection { self.tap?.learned(topology) }
                if self.tap?.discoversRelays == false { topology.nodes.removeAll(where: \.isRelay) }
                self.outputs.published.time.heard(
                    topology.time,
                    at: CoarseSystemClock.now,
                    roundTripMicroseconds: elapsed
                )
                // A relay's list is older than a node's, and may lack the relay itself.
                if self.watch?.connection === connection || connection.identity?.isRelay != true {
                    self.plan.learned(topology, in: self.configuration.region)
                }
                self.plan.probed(address, roundTrip: elapsed, now: self.now)
            } else {
                self.plan.probed(address, roundTrip: nil, now: self.now)
            }
            then()
            self.advance()
        }
    }

    private static func topology(_ bytes: [UInt8]) -> TopologyResponse? {
        do throws(WireError) { return try TopologyResponse.decode(bytes) } catch { return nil }
    }
}
