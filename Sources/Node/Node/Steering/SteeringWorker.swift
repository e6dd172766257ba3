internal import BanderaClientProtocol
internal import Experiments
internal import FlagStore
internal import Flags
internal import Logging
internal import NIOCore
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

    private let consensus: NIOLoopBound<ConsensusLoop>
    private let client: NIOLoopBound<ClientLoop>
    private let node: ClientLoop.Surroundings
    private var attempts: [Attempt: ContinuousClock.Instant] = [:]
    private var completions = CompletionWatch()
    private var isAnalyzing = false
    /// The result of a slow analysis, for the next check.
    private var analyzed: SteeringCommand?

    init(
        consensus: NIOLoopBound<ConsensusLoop>,
        client: NIOLoopBound<ClientLoop>,
        node: ClientLoop.Surroundings
    ) {
        self.consensus = consensus
        self.client = client
        self.node = node
    }

    /// Works until the task is cancelled.
    func run() async {
        while (try? await Task.sleep(for: SteeringLimits.interval)) != nil {
            let state = self.consensus.eventLoop.submit { [consensus] in
                (consensus.value.replica.store, consensus.value.revisionsWhileLeading != nil)
            }
            guard let (store, isLeader) = try? await state.get() else { return }
            let (open, analyzed) = (store.openExperiments, self.analyzed.take())
            let now = self.node.time.now
            self.node.signals.observe(open, in: store, now: now)
            self.completions.observe(open, in: store, now: now)
            guard isLeader else { continue }
            self.attempts = self.attempts.filter { .now < $0.value + SteeringLimits.retryDelay }
            for stored in open { self.steer(stored, in: store, analyzed: analyzed) }
            for (command, experiment) in self.completions.commands(in: store, now: now) {
                self.propose(command, about: experiment, in: store)
            }
        }
    }

    private func steer(_ stored: StoredExperiment, in store: FlagStore, analyzed: SteeringCommand?)
    {
        let (experiment, now) = (stored.experiment, self.node.time.now)
        let signals = store.signals(of: experiment, from: self.node.signals)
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
            command = steering.command(isStepDue: store.isStepDue(of: experiment, now: now))
        } else if analyzed?.experiment == experiment.id {
            command = analyzed
        } else if self.attempts[attempt] == nil {
            self.analyze(steering)
        }
        if let command { self.propose(command, about: experiment, in: store) }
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
        self.attempts[attempt] = .now
        let locale = store.organization(experiment.environment.organization)?.branding.locale ?? ""
        let wording = ExperimentWording(Language(tag: locale) ?? .english)
        let reason = command.decision.map { wording.sentence($0, of: experiment) } ?? ""
        self.write(
            command.known(at: store.cluster.format),
            reason: reason.line(bytesMax: FlagsLimits.reasonBytesMax)
        )
    }

    /// Starts a slow analysis on the answer thread, unless one is running.
    private func analyze(_ steering: Steering) {
        guard !self.isAnalyzing else { return }
        self.isAnalyzing = self.node.answers.submit {
            let command = steering.command()
            Task { await self.finishAnalysis(command) }
        }
    }

    private func finishAnalysis(_ command: SteeringCommand?) {
        self.isAnalyzing = false
        self.analyzed = command
    }

    private func write(_ command: SteeringCommand, reason: String) {
        self.client.eventLoop.execute { [client, node] in
            var write = WriteRequest(command: .tenancy(TenancyCommand(kind: .steer(command))))
            write.reason = reason
            let pending = ClientLoop.PendingCall.background { isCommitted in
                guard isCommitted, let decision = command.decision else { return }
                node.signals.metrics.withLock { $0.decisions[decision.label, default: 0] += 1 }
                node.logger.info(
                    "steering decision committed",
                    metadata: [
                        "environment": "\(command.environment)", "flag": "\(command.flag)",
                        "cause": "\(decision.label)",
                        "action": "\(decision.action?.rawValue ?? "none")",
                    ]
                )
            }
            let caller = Caller(actor: Replica.systemActor, authority: .platform)
            client.value.submitOwn(write, pending, as: caller)
        }
    }
}
