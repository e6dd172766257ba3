package import BanderaReleases
internal import Flags

/// Changes the guardrails of a running release.
extension FlagStore {
    /// Replaces them, and begins a new phase: the data of the old one has other events.
    mutating func changeGuardrails(
        of key: FlagKey,
        in environment: EnvironmentID,
        to guardrails: [Guardrail],
        requireProof: Bool,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let before = try self.runningRelease(of: key, in: environment)
        guard var stored = self.experiment(before.id, of: environment.organization) else {
            throw Refusal(code: .illegalTransition, message: .releaseUnguarded(before.id, key))
        }
        guard !guardrails.isEmpty else {
            throw Refusal(code: .invalid, message: .lastGuardrailStays(before.id, key))
        }
        guard guardrails != before.plan.guardrails || requireProof == stored.experiment.waivesProof
        else {
            if self.rules.checksUnchangedGuardrails {
                _ = try self.change(key, in: environment, stamp, reason: stamp.reason) { _ in nil }
            }
            return []
        }
        var after = before
        after.replaceGuardrails(
            with: guardrails,
            requireProof: requireProof,
            at: self.time,
            revision: stamp.revision
        )
        try Refusal.checking { () throws(FlagsError) in try after.plan.validate() }
        stored.experiment.plan.guardrails = guardrails
        stored.experiment.waivesProof = !requireProof
        var phase = stored.experiment.currentPhase(under: self.rules)
        phase.id = stamp.revision
        let row = try self.change(key, in: environment, stamp, reason: stamp.reason) { previous in
            var flag = previous
            flag.phase = phase
            return (flag, .update)
        }
        guard let row else { return [] }
        // `followPhase` then removes the units, and records the experiment.
        _ = self.store(stored)
        return [.flag(row)] + self.keep(after, since: before, .update, stamp)
    }

    /// Whether a row is that of `changeGuardrails`: no other update changes only the phase of a release.
    func changesGuardrails(_ row: HistoryRow) -> Bool {
        self.rules.measuresSlices && row.action == .update && row.after.release != nil
            && row.before?.phase != row.after.phase
            && row.before?.definition == row.after.definition
    }
}

extension Proposal {
    /// Whether its `plan` is that of a running release with other guardrails, instead of one to start.
    package var changesGuardrails: Bool {
        self.plan != nil && self.action == HistoryAction.update.rawValue
    }
}
