public import Flags
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// A client that connects to a Bandera cluster and evaluates one environment's flags locally.
///
/// ```swift
/// let client = try BanderaClient(configuration)
/// try await client.waitUntilReady(timeout: .seconds(5))
/// if client.isEnabled(FlagKey("crm_advanced_features"), context: context) { … }
/// ```
///
/// The cluster pushes every change in the environment to the client. Evaluation is local and
/// immediate, and no method blocks the calling thread.
///
/// The client connects to a node in its home region, or else to the nearest node. It fails over
/// when the connection breaks and returns to the home region when that region recovers. It does not
/// miss or repeat a change.
///
/// If no node is reachable, the client keeps using its current flags, or the last-known-good file
/// at startup. ``EvaluationDetails/reason`` then reports `STALE` or `CACHED`.
///
/// Call ``shutdown()`` when you are done. The connection also closes when the client is
/// deallocated.
public final class BanderaClient: Sendable {
    let published = PublishedRuleset()
    /// `nil` when nothing is counted.
    let recorder: UsageRecorder?
    let failures: FailureRecorder
    /// The hooks that run around every evaluation, in the configured order.
    public let hooks: [any EvaluationHook]
    /// Default context values, used where an evaluation's own context does not set them.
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

    /// Validates the configuration, reads the certificates and starts connecting in the background.
    /// - Throws: ``BanderaError/Code/invalidConfiguration``, with a message that names the invalid
    ///   setting. An unreachable cluster does not cause an error here.
    public init(_ configuration: ClientConfiguration) throws(BanderaError) {
        let configuration = try configuration.validated()
        let reporter = ClientReporter(configuration, self.broadcast)
        let dialer = try configuration.dialer { reporter.tell(.failed($0)) }
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        self.waiters = WaitList(eventLoop: eventLoop)
        self.recorder = configuration.usage == .off ? nil : UsageRecorder()
        self.failures = FailureRecorder(logger: configuration.logger)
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
            recorder: self.recorder,
            failures: self.failures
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

    /// Whether evaluations can take the fast path: no hooks, and no default, task or global
    /// context.
    public var isPlain: Bool { self.isBare && !EvaluationContext.isSurrounded }

    /// The client's events, such as flag and connection changes, from the start of iteration.
    ///
    /// Each consumer has its own bounded buffer.
    public var changes: FlagEvents { FlagEvents(broadcast: self.broadcast) }

    /// The revision of the ruleset that evaluations use.
    ///
    /// The ruleset includes every change up to this revision. The revision is zero until the client
    /// has a ruleset.
    public var revision: Revision { self.published.publication.revision }

    /// Whether the client has a ruleset, from the cluster or from the last-known-good file.
    public var isReady: Bool { self.published.publication.source != nil }

    /// The freshness of the ruleset: live, cached or stale.
    public var freshness: Freshness { self.published.freshness(of: self.published.publication) }

    /// The freshness of the ruleset, or `nil` if the client has no ruleset.
    public var currentFreshness: Freshness? {
        let publication = self.published.publication
        return publication.source == nil ? nil : self.published.freshness(of: publication)
    }

    /// Waits for a ruleset from the cluster, and falls back to the last-known-good file after
    /// `timeout`.
    ///
    /// The wait ends early if the client has tried every node and the cluster rejects it.
    ///
    /// - Returns: The freshness of the ruleset.
    /// - Throws: If there is no ruleset, ``BanderaError/Code/timedOut`` or the cluster's rejection,
    ///   such as ``BanderaError/Code/unauthorized``. With or without a ruleset,
    ///   ``BanderaError/Code/shutDown`` or ``BanderaError/Code/cancelled``.
    @discardableResult
    public func waitUntilReady(
        timeout: Duration = .seconds(10)
    ) async throws(BanderaError) -> Freshness {
        if self.freshness == .stale { await self.prepareWait(for: .zero) }
        do throws(BanderaError) {
            try await self.waiters.wait(for: .live, timeout: timeout)
        } catch {
            guard error.code != .shutDown, error.code != .cancelled, self.isReady else {
                throw error
            }
        }
        return self.freshness
    }

    /// Waits until evaluations use `revision` or a later one, such as the revision that a write
    /// returned.
    /// - Throws: ``BanderaError/Code/timedOut``, ``BanderaError/Code/shutDown`` or
    ///   ``BanderaError/Code/cancelled``.
    public func waitForRevision(
        _ revision: Revision,
        timeout: Duration = .seconds(10)
    ) async throws(BanderaError) {
        if self.revision < revision { await self.prepareWait(for: revision) }
        try await self.waiters.wait(for: .revision(revision), timeout: timeout)
    }

    private func prepareWait(for revision: Revision) async {
        let driver = self.driver
        try? await driver.eventLoop.submit { driver.value.prepareWait(for: revision) }.get()
    }

    /// Switches the client to another context and returns when that context's values are in use.
    ///
    /// Until the new values arrive, evaluations return the cached values for this context with the
    /// reason `CACHED`, or else the previous context's values with the reason `STALE`. If no node
    /// responds in time, the client discards the values of any other user and keeps retrying. If
    /// the context is rejected, evaluations return default values and `INVALID_CONTEXT`.
    ///
    /// - Throws: A ``BanderaError`` with one of these codes:
    ///   - ``BanderaError/Code/invalidContext``, or the code of the cluster's rejection.
    ///   - ``BanderaError/Code/invalidConfiguration`` if the client was created without a
    ///     ``ClientConfiguration/context``.
    ///   - ``BanderaError/Code/timedOut`` if there are no values for the context after `timeout`.
    ///   - ``BanderaError/Code/shutDown`` or ``BanderaError/Code/cancelled``.
    public func setContext(
        _ context: EvaluationContext,
        timeout: Duration = .seconds(10)
    ) async throws(BanderaError) {
        try await self.setContext(context, signature: "", timeout: timeout)
    }

    /// Switches the client to a signed context, for tokens that require a signature.
    ///
    /// Your application server creates `signature` with ``ContextSigner``. In all other respects
    /// this method behaves like ``setContext(_:timeout:)``.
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

    /// Sends the pending usage counts and returns when the cluster has committed them.
    ///
    /// The client also reports automatically, every few seconds and at shutdown.
    ///
    /// - Throws: ``BanderaError/Code/unavailable`` if no node is connected. The counts are kept.
    public func flush() async throws(BanderaError) {
        let driver = self.driver
        do {
            try await driver.eventLoop.flatSubmit { driver.value.flushUsage() }.get()
        } catch {
            throw error as? BanderaError ?? BanderaError(.unavailable, "\(error)")
        }
    }

    /// Shuts the client down gracefully.
    ///
    /// The client reports pending usage, closes the connection, writes any pending update to the
    /// last-known-good file, and ends ``changes``. Evaluations continue to use the last ruleset,
    /// with the reason `STALE`. Further calls have no effect.
    public func shutdown() async {
        self.broadcast.finish()
        self.waiters.shutDown()
        let driver = self.driver
        // Stopping cannot fail: it only waits for a write that is under way.
        try? await driver.eventLoop.flatSubmit { driver.value.stop() }.get()
    }
}
