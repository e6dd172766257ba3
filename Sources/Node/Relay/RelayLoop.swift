internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import Gateway
internal import Logging
internal import Measurement
internal import NIOCore
internal import Node
internal import PeerProtocol
internal import Raft
internal import Relaying
internal import Service
internal import Subscribers

/// Hosts the doors of a relay.
///
/// The upstream connections share its one event loop, so a change goes from socket to socket without another thread.
final class RelayLoop: Dispatcher {
    let eventLoop: any EventLoop
    let configuration: RelayConfiguration
    let time: NodeTime
    let logger: Logger
    let metrics = ClientMetrics()
    let usageCounts = RelayUsage.Counts()
    let ring = SendRing()
    let registry = RelayRegistry()
    let subscribers: SubscriberDirectory
    let streams: SDKStreams
    let watchCounts = WatchCounts()
    let syncs: HeldSyncs
    /// One question asks about every environment, so the pause grows with their number.
    private lazy var catchUps = CatchUpQueue(
        on: self.eventLoop,
        pause: .milliseconds(Int64(self.feeds.count)),
        isConfirming: { [weak self] in self?.isConfirming == true },
        ask: { [weak self] in self?.catchUpFeeds(then: $0) }
    )
    let methods = MethodTable([FlagsFeature()])
    let runtime: any Runtime
    let executor: LoopExecutor
    let workers: Workers
    let files: JobThread
    let profile: NodeProfile
    private let certificates: NodeCertificates?
    private(set) var feeds: [EnvironmentID: RelayFeed] = [:]
    /// The served environments and the tokens that clients have shown; the flags are in the feeds.
    private(set) var store = FlagStore() { didSet { self.generation += 1 } }
    /// Rises when connections must authenticate again.
    private(set) var generation: UInt64 = 0
    /// The tokens of all served environments, by their digests.
    private var sealed: [String: SealedToken] = [:]
    private var shown: Set<String> = []
    private var tasks: [RepeatedTask] = []

    init(_ parts: RelayCore.Parts, on eventLoop: any EventLoop) throws {
        let configuration = parts.configuration
        self.eventLoop = eventLoop
        self.syncs = HeldSyncs(on: eventLoop)
        self.configuration = configuration
        self.subscribers = SubscriberDirectory(
            relay: configuration.name,
            region: configuration.region
        )
        self.streams = SDKStreams(node: configuration.id, region: configuration.region)
        self.time = parts.time
        self.logger = parts.logger
        self.runtime = parts.runtime
        self.executor = LoopExecutor(eventLoop, on: parts.runtime)
        self.workers = parts.workers
        self.files = parts.files
        self.certificates = parts.certificates
        let cluster = configuration.identity?.cluster ?? ""
        let local = Member(
            id: NodeID(configuration.id),
            name: configuration.name,
            region: configuration.region,
            zone: "",
            peerAddress: "",
            clientAddress: configuration.client?.address ?? ""
        )
        self.profile = NodeProfile(
            cluster: cluster,
            local: local,
            access: try AccessPolicy(cluster: cluster, tokens: []),
            clientLevels: self.registry.levels,
            logger: parts.logger
        )
        for source in configuration.sources {
            var settings = configuration.upstream(of: source, logger: parts.logger)
            settings.connector = parts.connector
            settings.application = "relay \(configuration.name)"
            settings.subscriberID = self.subscribers.id
            let upstream = try Upstream(settings, on: eventLoop)
            self.feeds[source.environment] = RelayFeed(source.environment, from: upstream, on: self)
        }
    }

    func start() {
        for feed in self.feeds.values {
            feed.loadGrant()
            feed.upstream.start(for: feed)
        }
        self.forEachFeed(every: NodeLimits.bookmarkInterval) { feed in
            feed.watches.check(on: self)
            feed.watches.bookmark()
        }
        self.forEachFeed(every: NodeLimits.deliveryInterval) { feed in
            feed.reportProgress()
            if feed.isBehind { feed.watches.sendElsewhere(.relayBehind) }
        }
        self.forEachFeed(every: TimeAmount(MeasurementLimits.observationInterval)) {
            $0.usage.flush()
        }
        self.forEachFeed(every: NodeLimits.stalenessInterval) { $0.checkStaleness() }
        self.forEachFeed(every: NodeLimits.certificateInterval) { $0.upstream.followToken() }
        let upkeep = self.eventLoop.repeating(every: NodeLimits.heldSyncInterval) {
            self.syncs.releaseDue(with: self.registry.mailbox)
            for environment in self.subscribers.unshared { self.feeds[environment]?.shareRosters() }
            self.registry.expire(now: self.now)
        }
        let expiry = self.eventLoop.repeating(every: TimeAmount(SubscriberLimits.upkeepInterval)) {
            self.subscribers.expire(now: self.now)
        }
        self.tasks += [upkeep, expiry]
    }

    private func forEachFeed(every interval: TimeAmount, _ act: @escaping (RelayFeed) -> Void) {
        let task = self.eventLoop.repeating(every: interval) {
            for feed in self.feeds.values { act(feed) }
        }
        self.tasks.append(task)
    }

    /// Has the cluster forget the relay.
    func leave() -> EventLoopFuture<Void> {
        .andAllComplete(self.feeds.values.map { $0.leave() }, on: self.eventLoop)
    }

    /// Sends the evaluations that wait; returns whether none are left to send.
    func flushUsage() -> Bool {
        for feed in self.feeds.values { feed.usage.flush() }
        return self.feeds.values.allSatisfy(\.usage.isSettled)
    }

    /// Completes when the files are up to date.
    func stop() -> EventLoopFuture<Void> {
        for task in self.tasks { task.cancel() }
        self.executor.stop()
        return .andAllComplete(self.feeds.values.map { $0.upstream.stop() }, on: self.eventLoop)
    }

    /// The relay as it announces itself for an environment.
    func status(of feed: RelayFeed) -> RelayStatus {
        RelayStatus(
            id: self.configuration.id,
            name: self.configuration.name,
            region: self.configuration.region,
            environment: feed.environment,
            isCertified: self.configuration.identity != nil,
            clientAddress: self.profile.local.clientAddress,
            webURL: self.configuration.web?.ownURL(of: self.profile.local) ?? "",
            version: ProductVersion.text,
            subscribers: UInt32(clamping: feed.watches.count),
            upstream: 0,
            node: 0,
            seenAt: Timestamp(milliseconds: 0),
            certificateExpiresAt: self.certificates?.expiresAt
        )
    }

    // MARK: Credentials

    /// Goes by the credentials that the feeds have now.
    func rebuildDirectory() {
        let serving = self.feeds.values.filter(\.isServing)
        let grants = serving.compactMap(\.grant?.access)
        self.sealed = Dictionary(grants.flatMap(\.tokens).map { ($0.digest, $0) }) { first, _ in
            first
        }
        let tokens = self.shown.compactMap {
            self.sealed[SealedToken.digest(of: $0)]?.open(with: $0)
        }
        self.store = FlagStore(
            restoring: FlagStoreContents(environments: grants.map(\.environment), tokens: tokens)
        )
        for feed in serving { self.advanceDirectory(to: feed.store) }
        self.certificates?.follow(grants.flatMap(\.revocations).map(CertificateRevocation.init))
        self.syncs.release { self.feeds[$0].flatMap(self.grant(for:))?.tag != $1 }
    }

    func advanceDirectory(to store: FlagStore) {
        self.store.advance(to: store.applied, epoch: store.cluster.epoch(at: store.applied))
    }

    func authenticate(_ credentials: Credentials, keep: (Caller) -> Void) throws(Status) -> Caller {
        do throws(Status) {
            return try self.caller(with: credentials, keep)
        } catch {
            guard error.code == .unauthenticated, let sha256 = credentials.sha256 else {
                throw error
            }
            if !self.shown.contains(sha256),
                let token = self.sealed[SealedToken.digest(of: sha256)]?.open(with: sha256)
            {
                self.shown.insert(sha256)
                self.store.mirror(token)
                return try self.caller(with: credentials, keep)
            }
            // The token may be valid, and newer than what this relay knows.
            if let lacking = self.feeds.values.first(where: { !$0.isServing }) {
                throw self.store.environments().isEmpty
                    ? .notServed(lacking.environment, by: lacking) : .relayLacksToken
            }
            throw self.isStale
                ? .relayLacksToken
                : error.detail?.reason == .tokenRefused ? .tokenNotRelayed : error
        }
    }

    private func caller(
        with credentials: Credentials,
        _ keep: (Caller) -> Void
    ) throws(Status) -> Caller {
        let caller = try self.profile.access.caller(
            with: credentials,
            in: self.store,
            now: self.now
        ) { if !$0.authority.role.isHuman { keep($0) } }
        guard !caller.authority.role.isHuman else { throw .tokenNotRelayed }
        return caller
    }

    func lacksToken(in credentials: Credentials) -> Bool {
        guard self.profile.access.lacksToken(of: credentials, in: self.store),
            let sha256 = credentials.sha256
        else { return false }
        return self.sealed[SealedToken.digest(of: sha256)] == nil
    }

    private func catchUpFeeds(then done: @escaping () -> Void) {
        let feeds = self.feeds.values.filter { $0.isServing && !$0.isBehind }
        var missing = feeds.count
        if missing == 0 { done() }
        for feed in feeds {
            feed.whenCurrent { _ in
                missing -= 1
                if missing == 0 { done() }
            }
        }
    }

    func catchUp(for call: any ServiceCall, then proceed: @escaping () -> Void) {
        self.catchUps.add(call, proceed)
    }

    func authorize(_ asked: MethodCall, by caller: Caller) throws(Status) {
        try self.profile.access.check(caller, makes: asked)
    }

    // MARK: State

    var now: Timestamp { self.time.now }

    /// Environments that are not served do not count: their calls are refused anyway.
    var isStale: Bool {
        self.feeds.values.contains { $0.isServing && $0.isStale }
            || !self.feeds.values.contains(where: \.isServing)
    }

    var isConfirming: Bool {
        let now = self.eventLoop.now
        return self.feeds.values.contains { $0.isConfirming(at: now) }
    }

    func checkCurrent() throws(Status) {
        if self.isBehind { throw .relayBehind }
    }

    func collect() {}
    func willDispatch(_ call: any ServiceCall) {}
    func auditDenial(of method: String, by caller: Caller?, in organization: String) {}

    func countUnauthenticated(method: String) { self.metrics.count { $0.denied += 1 } }

    func countRefusedWrite(_ status: Status) {}

    /// The feed of an environment, if the relay serves it.
    func feed(of environment: EnvironmentID) throws(Status) -> RelayFeed {
        let feed = self.feeds[environment]
        guard let feed, feed.isServing else { throw .notServed(environment, by: feed) }
        return feed
    }

    // MARK: Watches

    func watch(_ client: any WatchClient, _ request: WatchRequest) throws(Status) {
        let feed = try self.feed(of: request.environment)
        if feed.isBehind, request.hasBasis || request.from > .zero { throw .relayBehind }
        let needed = request.isStrict ? request.from : .zero
        feed.whenReadable(Freshness(atLeast: needed), for: client.call) { () throws(Status) in
            let watch = try feed.watches.open(
                client,
                request,
                by: try self.caller(of: client.call),
                quota: feed.grant?.access?.watchesMax ?? 0
            )
            if feed.watches.isAhead(watch) { self.confirmBasis(of: watch, in: feed) }
        }
    }

    private func confirmBasis(of watch: WatchServer.Watch, in feed: RelayFeed) {
        feed.whenCurrent { result in
            switch result {
            case .success(let revision): feed.watches.confirmed(revision, basisOf: watch)
            case .failure(let status): feed.watches.end(watch, with: status)
            }
        }
    }

    private func watches(of call: any ServiceCall) -> WatchServer? {
        (call.userState as? WatchServer.Watch).flatMap {
            self.feeds[$0.request.environment]?.watches
        }
    }

    func resumeWatch(of call: any ServiceCall) { self.watches(of: call)?.resume(call) }

    func acknowledge(_ progress: WatchAcknowledgement, of call: any ServiceCall) -> Bool {
        self.watches(of: call)?.acknowledge(progress, of: call) ?? false
    }

    func abandon(_ call: any ServiceCall) {
        if let watch = call.userState as? WatchServer.Watch { self.watches(of: call)?.end(watch) }
        (call.userState as? WaitingTicket)?.leave()
    }
}

/// The environments and tokens, for calls that read no flags.
extension RelayLoop: ServedState {
    var shared: SharedStore { SharedStore(self.store) }
    var isBehind: Bool { self.feeds.values.contains { $0.isBehind && $0.isServing } }

    func whenCurrent(for call: any ServiceCall, _ proceed: @escaping (Revision) -> Void) {
        proceed(self.store.applied)
    }
}

@available(*, unavailable)
extension RelayLoop: Sendable {}

extension RelayConfiguration {
    fileprivate func upstream(of source: Source, logger: Logger) -> ClientConfiguration {
        var configuration = ClientConfiguration(
            endpoints: self.endpoints + self.savedNodes(of: source.environment),
            region: self.region,
            environment: source.environment,
            credentials: self.identity.map {
                .certificate(
                    authority: self.authority,
                    certificate: $0.credentials.certificate,
                    key: $0.credentials.key
                )
            } ?? .token("", authority: self.authority),
            cluster: self.identity?.cluster ?? "",
            lastKnownGoodPath: self.path(of: source.environment, "flags"),
            usage: .off
        )
        configuration.tokenSource = source.token
        configuration.timing.staleAfter = RelayTiming.staleAfter
        configuration.timing.standbyAfter = RelayTiming.standbyAfter
        configuration.logger = logger
        return configuration
    }
}

extension Status {
    static let relayBehind: Status = {
        let behind = Status.nodeBehind(retryAfter: NodeLimits.behindRetryMilliseconds)
        let message =
            "this relay cannot reach the cluster, so its flags may be old; ask a node or another relay"
        return Status(code: behind.code, message: message, detail: behind.detail)
    }()

    fileprivate static let relayLacksToken = Status(
        code: .unavailable,
        message:
            "this relay does not know the token, and cannot ask the cluster about it now; ask a node",
        detail: ErrorDetail(
            reason: .notRelayed,
            retryAfterMilliseconds: NodeLimits.behindRetryMilliseconds
        )
    )

    fileprivate static let tokenNotRelayed = Status(
        code: .unauthenticated,
        message:
            "the token is revoked or expired, or is not a server_sdk or client_sdk token of an environment that this relay serves",
        detail: ErrorDetail(reason: .tokenRefused)
    )
}
