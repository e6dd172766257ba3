internal import BanderaTransport
internal import BanderaWire
internal import NIOCore

/// The idle connection to the node that the watch would move to.
extension ClientDriver {
    enum Standby {
        case none
        case dialing
        case open(address: String, TransportConnection)
    }

    /// Looks after the standby connection from now on, at random times: clients that lost a node do so together.
    func keepStandby() {
        guard let delay = self.configuration.timing.standbyAfter?.wholeMilliseconds, !self.isStopped
        else { return }
        // A node that has no room for it must not pay for a handshake again and again.
        let least = max(1, min(delay, .max >> 16)) << min(self.standbyAttempts, 5)
        self.timers.standby?.cancel()
        self.timers.standby = self.schedule(
            at: self.now + Int64.random(in: least...3 * least, using: &self.generator)
        ) {
            $0.renewStandby()
            $0.keepStandby()
        }
    }

    /// Gives up the standby connection for the watch, if it leads to `address`.
    func takeStandby(at address: String) -> TransportConnection? {
        guard case .open(address, let connection) = self.standby else { return nil }
        self.standby = .none
        return connection
    }

    func closeStandby() {
        guard case .open(_, let connection) = self.standby else { return }
        self.standby = .none
        connection.close()
    }

    private func renewStandby() {
        // Nodes of earlier releases would turn away other clients in favor of standbys.
        guard self.watch?.connection.peerSettings.standby == true,
            let successor = self.plan.successor(self.now), let dialer = self.dialer
        else { return }
        switch self.standby {
        case .dialing: return
        case .open(successor.address, _):
            self.standbyAttempts = 0
            return
        case .none, .open: self.closeStandby()
        }
        self.standby = .dialing
        self.standbyAttempts += 1
        let future = dialer.dial(successor, on: self.eventLoop, isLook: true, isStandby: true)
        future.hop(to: self.eventLoop).assumeIsolated().whenComplete { result in
            self.standby = .none
            guard case .success(let connection) = result else { return }
            guard !self.isStopped, connection.peerSettings.standby else {
                return connection.close()
            }
            self.standby = .open(address: successor.address, connection)
            let drop = {
                if case .open(_, let open) = self.standby, open === connection {
                    self.closeStandby()
                }
            }
            connection.closeFuture.hop(to: self.eventLoop).assumeIsolated().whenComplete { _ in
                drop()
            }
            connection.goawayFuture.hop(to: self.eventLoop).assumeIsolated().whenSuccess { _ in
                drop()
            }
        }
    }
}
