internal import BanderaSDKProtocol
internal import BanderaTransport
internal import Flags
internal import NIOCore

/// Performs what ``ConnectionPlan``, ``WatchReceiver`` and ``AcknowledgementPlan`` decide.
///
/// Lives on one event loop and is only used there. It keeps itself alive by its connection and timers
/// until ``stop()``.
final class ClientDriver {
    /// Where the results go; each may be read from any thread.
    struct Outputs: Sendable {
        let published: PublishedRuleset
        let reporter: ClientReporter
        let waiters: WaitList
        /// `nil` when nothing is counted.
        let recorder: UsageRecorder?
        var failures: FailureRecorder?
    }

    /// The watch that is listened to: events of any other are passed over.
    struct Watch {
        /// Tells it from the one before, which may be on the same connection.
        let number: UInt64
        let address: String
        let connection: TransportConnection
        var call: ClientCall?
        /// Messages that were taken and not yet given back as credit.
        var uncredited: UInt32 = 0
        /// Whether the node said that it is cut off from the cluster or behind it.
        var isStale = false
    }

    /// The number of the context for which a node that is behind has sent flags, until a current one does.
    var staleContext: UInt64?
    let configuration: ClientConfiguration
    let outputs: Outputs
    /// `nil` when no node is ever dialled.
    let dialer: Dialer?
    var now: Moment { Moment(self.eventLoop.now) }
    let eventLoop: any EventLoop
    var plan: ConnectionPlan
    var receiver: WatchReceiver
    var acknowledgements: AcknowledgementPlan
    var generator = SystemRandomNumberGenerator()
    var watch: Watch?
    /// Takes the flags, and acknowledges them, in place of evaluations.
    weak var tap: (any WatchTap)?
    /// Whether the watch continues from the file, and no node has confirmed its revision yet.
    var isResumingFile = false
    /// Open connections by address: the current one, and those that are about to be replaced.
    var connections: [String: TransportConnection] = [:]
    let identity: SubscriberIdentity
    /// The token of the last watch, and the last new one that a node has refused.
    var shownToken: [UInt8] = []
    var refusedToken: [UInt8] = []
    var isTryingToken = false
    /// When the process last ran, by the wall clock.
    var awakeAt = CoarseSystemClock.now
    var standby = Standby.none
    /// Standby connections that were dialed since the last one that stayed open.
    var standbyAttempts = 0
    var timers = Timers()
    /// Events to tell once the ruleset that they lead to is published.
    var untold: [FlagEvent] = []
    var isPublishing = false
    var freshness = Freshness.cached
    /// The freshness that consumers were last told; `nil` while there is nothing to evaluate with.
    var toldFreshness: Freshness?
    /// What there is until the cluster's arrives: of the last-known-good file, or for the context before.
    var loaded: FlagSource?
    /// What there is in place of the cluster's: a file's flags, or none.
    var fixed: FlagSource?
    /// The rules that it is made of.
    var fixedRules: Ruleset?
    /// What tells the version of that file which was read last.
    var fileMark: [Int]?
    /// Why that version cannot be used; `nil` when it can.
    var fileFailure: BanderaError?
    /// The last values for each context that the client had.
    var kept = KeptValues()
    /// Why the client has no values for its context, when it was refused.
    var contextRefusal: BanderaError?
    /// Why no node answers.
    var trouble = ConnectionTrouble()
    /// Whether an error was told that is over when the client is ready again.
    var hasFailed = false
    /// How many watches were opened.
    var watches: UInt64 = 0
    /// Which of the contexts that were set the receiver is for; 0 is the configuration's.
    var contextNumber: UInt64 = 0
    /// The last of them whose values were told to be in use.
    var toldContext: UInt64 = 0
    var outbox: UsageOutbox
    /// Complete when what was counted is reported, or cannot be.
    var usageWaiters: [EventLoopPromise<Void>] = []
    /// The flushes that are under way.
    var flushCount = 0
    /// The latest reports that a node has accepted without waiting for their commit.
    var uncommitted: [(report: UsageReport, at: Moment)] = []
    /// Set once the driver is to stop; completes when it has.
    var stopping: EventLoopFuture<Void>?
    var isStopped = false
    /// When it was last looked whether the credentials expire soon.
    var expiryLookedAt: Moment?
    /// Whether it was said that nodes refuse what was counted, since they last took something in.
    var isRefusalTold = false
    /// Whether it was said that the last-known-good file cannot be written, since it last could.
    var isSavingRefused = false
    /// Completes when the file write that is under way is over.
    var saving: EventLoopFuture<Void>

    /// Pending timers; each is replaced when it is set again.
    struct Timers {
        var plan: Scheduled<Void>?
        var acknowledgement: Scheduled<Void>?
        var topology: Scheduled<Void>?
        var stale: Scheduled<Void>?
        var save: Scheduled<Void>?
        var usage: Scheduled<Void>?
        var observations: Scheduled<Void>?
        var file: Scheduled<Void>?
        var standby: Scheduled<Void>?
        var pulse: Scheduled<Void>?

        func cancel() {
            let timers = [
                self.plan, self.acknowledgement, self.topology, self.stale, self.save, self.usage,
                self.observations, self.file, self.standby, self.pulse,
            ]
            for timer in timers { timer?.cancel() }
        }
    }

    init(
        configuration: ClientConfiguration,
        dialer: Dialer?,
        outputs: Outputs,
        on eventLoop: any EventLoop
    ) {
        self.configuration = configuration
        self.identity = SubscriberIdentity(configuration)
        self.dialer = dialer
        self.outputs = outputs
        self.eventLoop = eventLoop
        let settings = ConnectionPlan.Settings(
            region: configuration.region,
            timing: configuration.timing
        )
        self.plan = ConnectionPlan(endpoints: configuration.endpoints, settings: settings)
        self.receiver = WatchReceiver(
            environment: configuration.environment,
            context: configuration.context,
            signature: configuration.contextSignature
        )
        self.outbox = UsageOutbox(
            environment: configuration.environment,
            start: outputs.published.time.now
        )
        self.outbox.application = self.identity.application
        self.acknowledgements = AcknowledgementPlan(
            delay: configuration.timing.acknowledgementDelay.wholeMilliseconds
        )
        self.saving = eventLoop.makeSucceededVoidFuture()
    }

    /// Makes a driver that begins on `eventLoop` at its next turn.
    static func start(
        configuration: ClientConfiguration,
        dialer: Dialer?,
        outputs: Outputs,
        on eventLoop: any EventLoop
    ) -> NIOLoopBoundBox<ClientDriver> {
        let driver = ClientDriver(
            configuration: configuration,
            dialer: dialer,
            outputs: outputs,
            on: eventLoop
        )
        let box = NIOLoopBoundBox.makeBoxSendingValue(driver, eventLoop: eventLoop)
        eventLoop.execute { box.value.begin() }
        return box
    }

    func begin() {
        switch self.configuration.source {
        case .cluster:
            self.disconnected()
            // A relay finds out by a linearizable read.
            if self.tap == nil { self.pulse() }
            self.reportUsageLater()
            self.reportObservationsLater()
            // With the file, the watch needs only the changes since. A slow disk must not hold it up.
            let wait = ClientLimits.fileWaitMilliseconds
            self.timers.plan = self.schedule(at: self.now + wait) { $0.advance() }
            self.load()
        case .nothing: self.load()
        case .file(let path): self.readFlags(path)
        }
    }

    /// Tells what happened.
    func tell(_ event: FlagEvent) {
        if case .failed(let error) = event, error.code != .expiring { self.hasFailed = true }
        self.outputs.reporter.tell(event)
    }

    /// Tells that all is well again, if it was not.
    func recovered() {
        guard self.hasFailed, !self.isStopped else { return }
        self.hasFailed = false
        self.tellFreshness(isRecovery: true)
    }

    /// Reports what was counted, then stops everything.
    ///
    /// The future completes when the last-known-good file is up to date.
    func stop() -> EventLoopFuture<Void> {
        if let stopping = self.stopping { return stopping }
        let stopping = self.reportLastUsage().assumeIsolated().flatMap { self.finish() }
            .nonisolated()
        self.stopping = stopping
        return stopping
    }

    private func finish() -> EventLoopFuture<Void> {
        // Nobody says any more whether the flags are still the cluster's.
        if self.fixed == nil { self.freshness = .stale }
        self.toldFreshness = self.freshness
        self.publish()
        self.signal(isLeaving: true)
        self.abandonUsage()
        let isSaveDue = self.timers.save != nil
        self.isStopped = true
        self.timers.cancel()
        if isSaveDue { self.save() }
        self.plan.stop()
        self.advance()
        self.watch = nil
        for connection in self.connections.values { connection.close() }
        self.connections = [:]
        self.closeStandby()
        return self.saving
    }

    /// Does what the plan says until it says to wait.
    func advance() {
        self.timers.plan?.cancel()
        self.timers.plan = nil
        while true {
            switch self.plan.next(self.now, using: &self.generator) {
            case .wait(let moment):
                if let moment, !self.isStopped {
                    self.timers.plan = self.schedule(at: moment) { $0.advance() }
                }
                return
            case .dial(let endpoint): self.dial(endpoint)
            case .probe(let endpoint): self.probe(endpoint)
            case .close(let endpoint): self.connections[endpoint.address]?.close()
            }
        }
    }

    /// Runs `body` on the loop at `moment`.
    func schedule(
        at moment: Moment,
        _ body: @escaping (ClientDriver) -> Void
    ) -> Scheduled<Void> {
        let delay = TimeAmount.milliseconds(max(0, moment - self.now))
        return self.eventLoop.assumeIsolated().scheduleTask(in: delay) { body(self) }
    }
}
