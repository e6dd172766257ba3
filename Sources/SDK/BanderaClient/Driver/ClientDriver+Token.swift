internal import BanderaSDKProtocol
internal import BanderaTransport
internal import BanderaWire
internal import NIOCore

/// Follows a renewed token without a gap in the watch.
extension ClientDriver {
    /// Finds out whether the source has another token than the last watch has shown.
    func compareToken(then proceed: @escaping (_ hasChanged: Bool) -> Void) {
        guard let token = self.dialer?.currentToken(on: self.eventLoop) else {
            return proceed(false)
        }
        let shown = self.shownToken
        token.assumeIsolated().whenComplete { result in
            guard !self.isStopped else { return }
            let hasChanged = (try? result.get()).map { !$0.utf8.elementsEqual(shown) } ?? false
            if hasChanged { self.closeStandby() }
            proceed(hasChanged)
        }
    }

    /// Tries a changed token on a second connection to the same node, and moves the watch there.
    func followToken() {
        guard !self.isTryingToken, let old = self.watch, let endpoint = self.plan.current,
            let dialer = self.dialer
        else { return }
        self.isTryingToken = true
        self.compareToken { hasChanged in
            self.isTryingToken = hasChanged
            guard hasChanged else { return }
            dialer.dial(endpoint, on: self.eventLoop).hop(to: self.eventLoop).assumeIsolated()
                .whenComplete { result in
                    guard case .success(let connection) = result else {
                        self.isTryingToken = false
                        return
                    }
                    self.move(old, to: connection)
                }
        }
    }

    private func move(_ old: Watch, to connection: TransportConnection) {
        let timeout = self.configuration.timing.callTimeout.wholeMilliseconds
        connection.unary(
            ClientMethod.whoAmI.rawValue,
            body: WhoAmIRequest().encode(),
            timeout: .milliseconds(timeout)
        ) { result in
            self.isTryingToken = false
            if case .failure(let status) = result, status.code == .unauthenticated,
                exchange(&self.refusedToken, with: connection.token) != connection.token
            {
                self.tell(
                    .failed(
                        BanderaError(
                            .unauthorized,
                            "the new token is refused, so the old one stays in use: \(status.message)"
                        )
                    )
                )
            }
            guard case .success = result, self.watch?.number == old.number, self.stopping == nil
            else { return connection.close() }
            self.use(connection, at: old.address)
            // The calls that are under way get their answers.
            _ = self.schedule(at: self.now + 2 * timeout) { _ in old.connection.close() }
        }
    }
}
