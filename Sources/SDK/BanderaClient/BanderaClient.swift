public import Flags
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// A connection to a Bandera cluster that keeps one environment's flags at hand.
///
/// ```swift
/// let client = try BanderaClient(configuration)
/// try await client.waitUntilReady(timeout: .seconds(5))
/// if client.isEnabled(FlagKey("crm_advanced_features"), context: context) { … }
/// ```
///
/// Every change of the environment is pushed to the client; evaluation is local and immediate. The
/// client connects to a node of its home region, to the nearest one otherwise, moves when a
/// connection breaks and goes home when home is back, without missing or repeating a change. When no
/// node can be reached it goes on with what it has, at start with its last-known-good file, and
/// evaluations say so (``EvaluationDetails/reason``). Nothing here blocks the calling thread.
///
/// Call ``shutdown()`` when done. A client that is forgotten without it closes its connection too.
public final class BanderaClient: Sendable {
    let published = PublishedRuleset()
    /// `nil` when nothing is counted.
    let recorder: UsageRecorder?
    /// What runs around every evaluation, in the configuration's order.
    public let hooks: [any EvaluationHook]
    /// What evaluations are for where their own context does not say it.
    public let contextDefaults: EvaluationContext?
    /// Whether the configuration has neither hooks nor context defaults.
    private let isBare: Bool
    let onTrack: (@Sendable (TrackedEvent) -> Void)?
    private let environment: EnvironmentID
    private let contexts = Atomic<UInt64>(0)
    private let hasContext: Bool
    private let broadcast = FlagEventBroadcast()
    private let waiters: WaitList
    private let driver: NIOLoopBoundBox<ClientDriver>

    /// Checks the configuration, reads the certificates and starts connecting in the background.
    ///
    /// - Throws: ``BanderaError/Code/invalidConfiguration``, naming what cannot work. A cluster that
    ///   cannot be reached is no error here.
    public init(_ configuration: ClientConfiguration) throws(BanderaError) {
        let configuration = try configuration.validated()
        let reporter = ClientReporter(configuration, self.broadcast)
        let dialer = try configuration.dialer { reporter.tell(.failed($0)) }
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        self.waiters = WaitList(eventLoop: eventLoop)
        self.recorder = configuration.usage == .off ? nil : UsageRecorder()
        self.hooks = configuration.hooks
        self.contextDefaults = configuration.contextDefaults
        self.isBare = configuration.hooks.isEmpty && configuration.contextDefaults == nil
        self.onTrack = configuration.onTrack
        self.environment = configuration.environment
        self.hasContext = configuration.context != nil
        let outputs = ClientDriver.Outputs(
            published: self.published,
            reporter: reporter,
            waiters: self.waiters,
            recorder: self.recorder
        )
        self.driver = ClientDriver.start(
            configuration: configuration,
            dialer: dialer,
            outputs: outputs,
            on: eventLoop
        )
    }

    deinit {
        let driver = self.driver
        driver.eventLoop.execute { _ = driver.value.stop() }
        self.broadcast.finish()
        self.waiters.shutDown()
    }

    /// Whether an evaluation is only that: without hooks, and without contexts around it.
    public var isPlain: Bool { self.isBare && !EvaluationContext.isSurrounded }

    /// The events of the watch from now on.
    ///
    /// Each consumer has its own bounded buffer.
    public var changes: FlagEvents { FlagEvents(broadcast: self.broadcast) }

    /// Everything up to here is in the ruleset that evaluations use.
    ///
    /// Zero before there is one.
    public var revision: Revision { self.published.publication.revision }

    /// Whether evaluations have a ruleset, be it from the cluster or from the last-known-good file.
    public var isReady: Bool { self.published.publication.source != nil }

    /// How far the ruleset can be trusted to be the cluster's.
    public var freshness: Freshness { self.published.publication.freshness }

    /// How far the ruleset can be trusted; `nil` while there is none.
    public var currentFreshness: Freshness? {
        let publication = self.published.publication
        return publication.source == nil ? nil : publication.freshness
    }

    /// Waits for a ruleset from the cluster, and after `timeout` contents itself with the
    /// last-known-good file's.
    ///
    /// When every node was tried and the cluster refuses this client, it does not wait any longer.
    ///
    /// - Returns: how fresh the ruleset is.
    /// - Throws: when there is none, why the cluster refuses the client, such as
    ///   ``BanderaError/Code/unauthorized``, or ``BanderaError/Code/timedOut``; ``BanderaError/Code/shutDown``.
    @discardableResult
    public func waitUntilReady(
        timeout: Duration = .seconds(10)
    ) async throws(BanderaError) -> Freshness {
        do throws(BanderaError) {
            try await self.waiters.wait(for: .live, timeout: timeout)
        } catch {
            guard error.code != .shutDown, error.code != .cancelled, self.isReady else {
                throw error
            }
        }
        return self.freshness
    }

    /// Waits until evaluations use a ruleset of at least `revision`, such as the one that a write
    /// returned.
    ///
    /// - Throws: ``BanderaError/Code/timedOut``, ``BanderaError/Code/shutDown``.
    public func waitForRevision(
        _ revision: Revision,
        timeout: Duration = .seconds(10)
    ) async throws(BanderaError) {
        try await self.waiters.wait(for: .revision(revision), timeout: timeout)
    }

    /// Becomes the client of another context: watches for it, and returns when its values are in use.
    ///
    /// Until then evaluations answer with the last values that the client had for this context, marked `CACHED`,
    /// or with those of the context before, marked `STALE`. When no node answers in time the client goes on
    /// trying, and the values of another user are gone. A context that is refused has no values: evaluations give
    /// the defaults, and `INVALID_CONTEXT`.
    ///
    /// - Throws: ``BanderaError/Code/invalidContext``, or why the cluster refuses the context;
    ///   ``BanderaError/Code/invalidConfiguration`` when the client was made without a
    ///   ``ClientConfiguration/context``; ``BanderaError/Code/timedOut`` when there are no values for the context
    ///   yet, ``BanderaError/Code/shutDown``.
    public func setContext(
        _ context: EvaluationContext,
        timeout: Duration = .seconds(10)
    ) async throws(BanderaError) {
        try await self.setContext(context, signature: "", timeout: timeout)
    }

    /// The same with the application server's signature of the context, for a token that requires one: see
    /// ``ContextSigner``.
    public func setContext(
        _ context: EvaluationContext,
        signature: String,
        timeout: Duration = .seconds(10)
    ) async throws(BanderaError) {
        guard self.hasContext else {
            throw BanderaError(
                .invalidConfiguration,
                "cannot change the context: the client was created without one; set "
                    + "ClientConfiguration.context"
            )
        }
        let number = self.contexts.add(1, ordering: .relaxed).newValue
        let driver = self.driver
        if let problem = context.problem(in: self.environment) {
            let error = BanderaError(.invalidContext, "the context is invalid: \(problem)")
            driver.eventLoop.execute { driver.value.setInvalidContext(error, number: number) }
            throw error
        }
        driver.eventLoop.execute {
            driver.value.setContext(context, signature: signature, number: number)
        }
        do throws(BanderaError) {
            try await self.waiters.wait(for: .context(number), timeout: timeout)
        } catch {
            let values = self.published.publication.source?.values
            if error.code == .timedOut, values?.context == context { return }
            driver.eventLoop.execute { driver.value.giveUpContext(number) }
            throw error
        }
    }

    /// Reports what was counted until now, and returns when a node has taken it in.
    ///
    /// Clients report by themselves every few seconds, and when they shut down.
    ///
    /// - Throws: ``BanderaError/Code/unavailable`` when no node is connected; the counts are kept.
    public func flush() async throws(BanderaError) {
        let driver = self.driver
        do {
            try await driver.eventLoop.flatSubmit { driver.value.flushUsage() }.get()
        } catch {
            throw error as? BanderaError ?? BanderaError(.unavailable, "\(error)")
        }
    }

    /// Reports what was counted, closes the connection, writes the last-known-good file if it is due, and ends ``changes``.
    ///
    /// Evaluation goes on with the last ruleset, marked `STALE`. Calling it again does nothing.
    public func shutdown() async {
        self.broadcast.finish()
        self.waiters.shutDown()
        let driver = self.driver
        // Stopping cannot fail: it only waits for a write that is under way.
        try? await driver.eventLoop.flatSubmit { driver.value.stop() }.get()
    }
}
