internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import Experiments
package import FlagStore
package import Flags
internal import Measurement
internal import Service

extension ReleaseWaitRequest {
    /// Holds the call until the release reaches a state, or the time is up.
    func answer(
        in context: ServiceContext,
        among waiters: ConcurrencyLimit
    ) async throws(Status) -> ReleaseWaitResponse {
        var timeout = Duration.milliseconds(try self.timeoutMilliseconds())
        let first = try self.progress(in: context.store, at: context.now, isLast: timeout == .zero)
        guard first.outcome == .timedOut, timeout > .zero else { return first }
        try context.enter(waiters, for: self.environment.organization)
        if try await !context.call.extendDeadline(by: timeout) {
            timeout = min(timeout, context.timeRemaining / 2)
        }
        // A later release of the flag must not end this wait.
        var pinned = self
        pinned.release = first.id
        let runtime = context.host.runtime
        let deadline = runtime.uptime + timeout
        while true {
            try await runtime.sleep(for: ChangeLimits.waiterInterval)
            // The token may have been revoked since.
            let store = try await context.call.reauthorize(.waitForRelease(pinned))
            let isLast = runtime.uptime >= deadline
            let progress = try pinned.progress(in: store, at: context.host.now, isLast: isLast)
            if progress.outcome != .timedOut || isLast { return progress }
        }
    }

    /// The answer if the wait ends now.
    ///
    /// - Parameter isLast: whether the time is over. Only then is a held step analyzed.
    package func progress(
        in store: FlagStore,
        at now: Timestamp? = nil,
        isLast: Bool = true
    ) throws(Status) -> ReleaseWaitResponse {
        let isLatest = self.release == .zero
        let id =
            isLatest ? store.latestReleaseAttempt(of: self.key, in: self.environment) : self.release
        guard let id, let attempt = store.releaseAttempt(id, of: self.key, in: self.environment)
        else {
            throw Status(
                code: .notFound,
                message: isLatest
                    ? "there is no release of flag \(self.key) in \(self.environment)"
                    : "there is no release \(self.release) of flag \(self.key) in \(self.environment)"
            )
        }
        let now = max(store.time, now ?? store.time)
        switch attempt {
        case .started(let release):
            return ReleaseWaitResponse(
                outcome: self.goal.outcome(for: release),
                id: release.id,
                summary: "release \(release.id) of flag \(self.key) is \(release.state.rawValue) "
                    + "at step \(Int(release.step) + 1) of \(release.plan.steps.count)"
                    + (Self.hoursNote(on: release, at: now)
                        ?? Self.guardrailNote(on: release, in: store, explains: isLast)),
                release: release
            )
        case .proposed(let proposal):
            return ReleaseWaitResponse(
                outcome: proposal.state == .open ? .timedOut : .unreachable,
                id: id,
                summary: "proposal \(id) to release flag \(self.key) is \(proposal.state.rawValue)"
            )
        case .postponed(let set):
            let isOutdated = set.isWaiting && set.conflict != nil
            return ReleaseWaitResponse(
                outcome: set.isWaiting && !isOutdated ? .timedOut : .unreachable,
                id: id,
                summary: "change set \(id) to release flag \(self.key) "
                    + (set.state == .failed
                        ? "has failed" : "is \(isOutdated ? "outdated" : set.state.rawValue)")
            )
        }
    }

    /// Until when working hours delay the next step; `nil` if they do not.
    private static func hoursNote(on release: Release, at now: Timestamp) -> String? {
        let gate = release.gate(evaluations: 0)
        let opening = gate.opening(from: now)
        guard release.state == .running, opening > max(now, gate.holdsUntil) else { return nil }
        return " and waits for its working hours, until \(opening.rfc3339)"
    }

    /// Why guardrails hold the release or have stopped it; otherwise empty.
    private static func guardrailNote(
        on release: Release,
        in store: FlagStore,
        explains: Bool
    ) -> String {
        guard let stored = store.experiment(release.id, of: release.environment.organization) else {
            return ""
        }
        let experiment = stored.experiment
        if store.isStepDue(of: experiment, now: store.time) {
            let causes = explains ? self.causes(holding: stored, in: store) : []
            return " and waits for its guardrails" + (causes.isEmpty ? "" : ". ")
                + causes.joined(separator: " ")
        }
        let stop = experiment.decisions.last {
            $0.phase == experiment.phase
                && ($0.action == .rollback || $0.action == .pause && release.state == .paused)
        }
        return stop?.evidence.first.map {
            ". " + ExperimentWording(.english).about(experiment.plan).sentence($0, isRelease: true)
        } ?? ""
    }

    /// The state has no results of queries, so those appear only if they have raised a warning.
    private static func causes(holding stored: StoredExperiment, in store: FlagStore) -> [String] {
        var experiment = stored.experiment
        let signals = store.signals(of: experiment, from: nil)
        let result = experiment.analyzed(stored.data, signals: signals, now: store.time)
        experiment.result = result
        let wording = ExperimentWording(.english).about(experiment.plan)
        let held = result.guardrails.filter { !$0.permitsProgress && $0.guardrail.metric != nil }
        return held.map { wording.sentence($0, isRelease: true) } + wording.obstacles(experiment)
    }

    private func timeoutMilliseconds() throws(Status) -> Int64 {
        guard !self.timeout.isEmpty else { return 0 }
        guard let milliseconds = try? HoldText.milliseconds(self.timeout),
            milliseconds <= ChangeLimits.waitMillisecondsMax
        else {
            throw Status(
                code: .invalidArgument,
                message: "timeout must be a duration such as 90s or 2h, of at most 1d"
            )
        }
        return milliseconds
    }
}
