internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Logging
internal import Measurement
internal import NIOCore
internal import Node
internal import Relaying
internal import Service

/// How a relay announces itself, and learns whose calls to accept.
extension RelayFeed {
    /// Announces the relay again and again, for as long as the connection lasts.
    func sync(_ generation: Int) {
        guard generation == self.generation else { return }
        let request = self.announcement
        let start = self.relay.eventLoop.now
        self.usedTokens.subtract(request.usedTokens)
        self.upstream.call(request, timeout: RelayTiming.syncTimeout) { result in
            let mail = (try? result.get().acknowledgements) ?? []
            for acknowledgement in mail { self.relay.deliverHere(acknowledgement) }
            guard generation == self.generation else { return }
            var isNews = false
            switch result {
            case .success(let response): isNews = self.adopt(response) || !mail.isEmpty
            case .failure(let status): self.refused(status)
            }
            // An upstream that answers at once must not be asked without a pause.
            // A deadline in the past would turn back the clock of a virtual cluster.
            let now = self.relay.eventLoop.now
            let next = isNews ? now : max(now, start + RelayTiming.syncPause)
            self.relay.eventLoop.assumeIsolated().scheduleTask(deadline: next) {
                self.sync(generation)
            }
        }
    }

    /// Has the cluster forget the relay now, so that no SDK is sent to it.
    func leave() -> EventLoopFuture<Void> {
        self.generation += 1
        var request = self.announcement
        request.isLeaving = true
        let promise = self.relay.eventLoop.makePromise(of: Void.self)
        self.upstream.call(request, timeout: TimeAmount(MeasurementLimits.flushTimeout)) { _ in
            promise.succeed()
        }
        return promise.futureResult
    }

    private var announcement: RelaySyncRequest {
        let fed = self.relay.registry.relays(of: self.environment)
        return RelaySyncRequest(
            environment: self.environment,
            tag: self.isInCircle ? 0 : self.grant?.tag ?? 0,
            relays: [self.relay.status(of: self)] + fed.prefix(RelayTiming.fedRelaysMax),
            usedTokens: Array(self.usedTokens.prefix(RelayTiming.usedTokensMax)),
            olderClients: self.relay.registry.levels.clients(of: self.environment)
        )
    }

    /// Takes an answer; returns whether it has brought other credentials.
    @discardableResult
    func adopt(_ response: RelaySyncResponse) -> Bool {
        guard response.access?.environment.id == self.environment else { return false }
        // A node that lags could bring a revoked token back. After a restore, the flags are older too.
        if let grant = self.grant, response.revision < min(grant.revision, self.store.applied) {
            return false
        }
        let isInCircle =
            response.path.contains("\(self.relay.configuration.id)")
            || response.path.count >= RelayLimits.depthMax
        if isInCircle, !self.isInCircle {
            self.log(
                .error,
                "the flags come through a circle of relays, through too many, or through one of the same name: check \"endpoints\""
            )
        }
        self.isInCircle = isInCircle
        guard !isInCircle else {
            self.upstream.reconnect(after: Int64(NodeLimits.behindRetryMilliseconds))
            return false
        }
        self.hasMetOtherCluster = false
        if self.refusal.take() != nil {
            self.log(.notice, "the cluster accepts the relay again")
            self.upstream.saveFile()
        }
        self.grant = response
        self.grant?.acknowledgements = []
        self.saveGrant()
        self.relay.rebuildDirectory()
        self.watches.check(on: self.relay)
        return true
    }

    /// Withdraws the environment if a failure means that the relay's own cluster refuses its current token.
    func refused(_ status: Status) {
        guard
            [.unimplemented, .unauthenticated, .permissionDenied, .notFound].contains(status.code)
        else { return }
        if let access = self.grant?.access, status.isForeign(to: access) {
            guard !exchange(&self.hasMetOtherCluster, with: true) else { return }
            return self.log(
                .error,
                "another cluster answers at the endpoints, so the relay serves its last flags: restore the backup, or give the relay a token of that cluster"
            )
        }
        self.upstream.unlessTokenHasChanged { self.withdraw(status) }
    }

    /// Stops serving the environment, because the relay would learn of no more revocations.
    private func withdraw(_ status: Status) {
        let isOld = status.code == .unimplemented
        if self.refusal?.message != status.message {
            self.log(
                .error,
                isOld
                    ? "the node is too old for relays: upgrade the cluster"
                    : "the cluster refuses the relay, which does not serve this environment until that ends",
                status.message
            )
        }
        self.refusal = status
        // The environment may have been removed, and its flags can name users.
        self.upstream.removeFile()
        guard self.grant.take() != nil else { return }
        self.saveGrant()
        self.relay.rebuildDirectory()
        let refusal = Status.notServed(self.environment, by: self)
        for watch in self.watches.sink.all { self.watches.end(watch, with: refusal) }
    }

    // MARK: The file

    private var grantPath: String { self.relay.configuration.path(of: self.environment, "access") }

    /// Reads the credentials of the last run; blocks, so it is only called at the start.
    func loadGrant() {
        do {
            let bytes = try SmallFile.bytes(
                of: self.grantPath,
                bytesMax: WireLimits.sdk.frameBytesMax
            )
            let grant = try bytes.map { try RelaySyncResponse.decode($0) }
            if grant?.access?.environment.id == self.environment { self.grant = grant }
        } catch {
            self.log(
                .warning,
                "the saved credentials cannot be used: waiting for the cluster",
                "\(error)"
            )
        }
    }

    private func saveGrant() {
        let path = self.grantPath
        let bytes = self.grant?.encode()
        let logger = self.relay.logger
        _ = self.relay.files.submit {
            do throws(BanderaError) {
                if let bytes { return try SmallFile.replace(path, by: bytes) }
            } catch {
                logger.error(
                    "the credentials cannot be saved",
                    metadata: ["error": "\(error.message)"]
                )
            }
            // After a restart, an older file would bring revoked tokens back.
            SmallFile.remove(path)
        }
    }

    private func log(_ level: Logger.Level, _ message: Logger.Message, _ error: String? = nil) {
        var metadata: Logger.Metadata = ["environment": "\(self.environment)"]
        metadata["error"] = error.map { "\($0)" }
        self.relay.logger.log(level: level, message, metadata: metadata)
    }
}

extension RelayConfiguration {
    /// A file of an environment; no name has a `+`.
    func path(of environment: EnvironmentID, _ kind: String) -> String {
        "\(self.data)/\(environment.organization)+\(environment.environment).\(kind)"
    }
}

extension Status {
    /// A relay lacks an environment; other relays and the nodes may have it.
    static func notServed(_ environment: EnvironmentID, by feed: RelayFeed?) -> Status {
        let why =
            feed == nil
            ? "it is not in its configuration"
            : feed?.refusal == nil
                ? "it has not reached the cluster yet"
                : "the cluster refuses the relay's token or certificate"
        return Status(
            code: .unavailable,
            message: "this relay does not serve \(environment): \(why); ask a node",
            detail: ErrorDetail(
                reason: .notRelayed,
                retryAfterMilliseconds: NodeLimits.behindRetryMilliseconds
            )
        )
    }
}
