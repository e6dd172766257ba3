internal import BanderaClientProtocol
internal import Experiments
internal import FlagStore
internal import Flags
internal import Logging
internal import Replica
internal import Service
internal import Synchronization

/// Checks all open experiments outside the event loops, and writes the decisions while this node leads.
///
/// It never waits for a write, a query or a slow analysis, so none of them delays a rollback.
actor SteeringWorker {
    /// Identifies a command apart from its evidence, which changes with every report.
    private struct Attempt: Hashable {
        let basedOn: Revision
        let experiment: Revision
        var action: Guardrail.Action?
    }

    private let signals: SignalCollector
    private let host: any FeatureHost
    /// When each command was proposed, by the uptime.
    private var attempts: [Attempt: Duration] = [:]
    private var leadingSince: Timestamp?
    private var isAnalyzing = false
    /// The result of a slow analysis, for the next check.
    private var analyzed: SteeringCommand?

    init(_ signals: SignalCollector, on host: any FeatureHost) {
        self.signals = signals
        self.host = host
    }

    /// Works until the task is cancelled.
    func run() async {
        while await self.host.runtime.tick(every: SteeringLimits.interval) {
            guard let isLeader = try? await self.host.nodes().isLeading,
                let store = try? await self.host.state()
            else { return }
            let open = store.openExperiments
            let analyzed = self.analyzed.take()
            self.signals.observe(open)
            self.leadingSince = isLeader ? self.leadingSince ?? self.host.now : nil
            guard isLeader else { continue }
            self.attempts = self.attempts.filter {
                self.host.runtime.uptime < $0.value + SteeringLimits.retryDelay
            }
            let units = store.units
            for stored in open { self.steer(stored, in: store, units, analyzed: analyzed) }
        }
    }

    private func steer(
        _ stored: StoredExperiment,
        in store: FlagStore,
        _ units: SharedLimit,
        analyzed: SteeringCommand?
    ) {
        let experiment = stored.experiment
        let now = self.host.now
        var signals = store.signals(of: experiment, from: self.signals)
        signals.lacksRoomForUnits = units.room(for: experiment.environment.organization) <= 0
        let start = store.flag(experiment.environment, experiment.flag)?.flag.start
        let steering = Steering(
            experiment,
            stored.data,
            signals: signals,
            flagStart: start,
            now: now
        )
        let attempt = Attempt(basedOn: experiment.revision, experiment: experiment.id)
        var command: SteeringCommand?
        if !steering.readsAllUnits {
            command = steering.command(
                isStepDue: store.isStepDue(of: experiment, now: now)
                    && self.hasCaughtUp(with: experiment, now: now)
            )
        } else if analyzed?.experiment == experiment.id {
            command = analyzed
        } else if self.attempts[attempt] == nil {
            self.analyze(steering)
        }
        if let command { self.propose(command, about: experiment, in: store) }
    }

    /// Whether clients have had time to send what they measured of this step while nobody led.
    private func hasCaughtUp(with experiment: Experiment, now: Timestamp) -> Bool {
        let since = self.leadingSince ?? now
        let before = since.milliseconds(since: experiment.phaseStartedAt)
        return now.milliseconds(since: since) >= min(SteeringLimits.catchUpMilliseconds, before / 4)
    }

    private func propose(
        _ command: SteeringCommand,
        about experiment: Experiment,
        in store: FlagStore
    ) {
        let attempt = Attempt(
            basedOn: experiment.revision,
            experiment: experiment.id,
            action: command.decision?.action
        )
        guard self.attempts[attempt] == nil else { return }
        self.attempts[attempt] = self.host.runtime.uptime
        let locale = store.organization(experiment.environment.organization)?.branding.locale ?? ""
        let wording = ExperimentWording(Language(tag: locale) ?? .english).about(experiment.plan)
        let reason = command.decision.map { wording.sentence($0, of: experiment) } ?? ""
        self.write(
            command.known(at: store.cluster.format),
            reason: reason.line(bytesMax: FlagsLimits.reasonBytesMax)
        )
    }

    /// Starts a slow analysis on another thread, unless one is running.
    private func analyze(_ steering: Steering) {
        guard !self.isAnalyzing else { return }
        self.isAnalyzing = true
        self.host.runtime.spawn { [host] in
            let command = try? await host.compute(.query(of: "@steering")) { steering.command() }
            await self.finishAnalysis(command)
        }
    }

    private func finishAnalysis(_ command: SteeringCommand?) {
        self.isAnalyzing = false
        self.analyzed = command
    }

    private func write(_ command: SteeringCommand, reason: String) {
        self.host.runtime.spawn { [host, signals] in
            var write = WriteRequest(command: .tenancy(TenancyCommand(kind: .steer(command))))
            write.reason = reason
            let caller = Caller(actor: ActorID.system.name, authority: .platform)
            guard case .done? = try? await host.commit(write, as: caller),
                let decision = command.decision
            else { return }
            signals.metrics.withLock { $0.decisions[decision.label, default: 0] += 1 }
            host.node.logger.info(
                "steering decision committed",
                metadata: [
                    "environment": "\(command.environment)", "flag": "\(command.flag)",
                    "cause": "\(decision.label)",
                    "action": "\(decision.action?.rawValue ?? "none")",
                ]
            )
        }
    }
}
