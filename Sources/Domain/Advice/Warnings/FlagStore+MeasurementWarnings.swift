internal import BanderaReleases
internal import FlagStore
internal import Flags

extension FlagStore {
    /// Warns of users and steps that an experiment or a release will not observe, and of changes that move its units.
    func measurementWarnings(about command: Command) -> [Phrase] {
        switch command {
        case .startRelease(let environment, let key, let plan):
            guard let flag = self.flag(environment, key)?.flag else { return [] }
            guard !plan.guardrails.isEmpty else { return plan.waitWarnings(for: flag) }
            return self.exceptionWarnings(of: key, in: environment)
                + plan.guardrailWarnings(for: flag)
        case .tenancy(let command):
            if case .changeGuardrails(let environment, let key, let guardrails, _) = command.kind {
                guard let flag = self.flag(environment, key)?.flag, let id = flag.release,
                    var plan = self.release(id, of: environment.organization)?.plan
                else { return [] }
                plan.guardrails = guardrails
                return plan.guardrailWarnings(for: flag)
            }
            guard case .startExperiment(let environment, let key, let plan) = command.kind else {
                return []
            }
            return self.exceptionWarnings(
                of: key,
                in: environment,
                gates: [plan.group, plan.holdout]
            )
                + plan.guardrails.capWarnings
        case .updateFlag(let environment, let key, let patch):
            guard self.hasOpenExperiments, self.flag(environment, key)?.flag.phase != nil
            else { return [] }
            let hasExceptions = patch.rules?.isEmpty == false || patch.targets?.isEmpty == false
            return hasExceptions ? [Self.unmeasured(key)] : []
        case .setOverride(let environment, let key, _):
            return self.flag(environment, key)?.flag.phase == nil ? [] : [Self.unmeasured(key)]
        default: return []
        }
    }

    /// Warns if the command changes who gets a flag that running experiments use as a group or holdout.
    func gateWarnings(about command: Command) -> [Phrase] {
        guard self.hasOpenExperiments, let place = command.place,
            let key = command.reassignedFlag
        else { return [] }
        return self.experiments(in: place).map(\.experiment).filter {
            $0.isRunning && [$0.plan.group, $0.plan.holdout].contains(key.rawValue)
        }.prefix(Self.warningsMax).map {
            .flagGatesExperiment($0.flag, key)
        }
    }

    /// Warns if users keep or regain the feature of a guarded release without its guardrails.
    func protectionWarnings(about command: Command) -> [Phrase] {
        switch command {
        case .controlRelease(let environment, let key, .abort, _):
            guard let flag = self.flag(environment, key)?.flag, flag.release != nil,
                flag.phase != nil,
                flag.isServing, flag.rollout != .none
            else { return [] }
            return [.guardrailsEnd(key, flag.rollout)]
        case .restoreFlag(let environment, let key, let flag, let revision):
            guard flag.enabled, flag.status == .active, flag.rollout != .none,
                self.flag(environment, key)?.flag.isArchived == false,
                let release = self.releases(in: environment, flag: key)?.first(where: {
                    $0.id <= revision
                }),
                release.isGuarded, release.isUnfinished || revision < release.revision
            else { return [] }
            return [.guardrailsNotRestored(release.id, key, flag.rollout)]
        default: return []
        }
    }

    /// Warns if a change of a flag pauses its release, or leaves it paused although the flag serves again.
    func pauseWarnings(about command: Command) -> [Phrase] {
        guard case .updateFlag(let environment, let key, let patch) = command,
            patch.status != nil || patch.enabled != nil,
            let flag = self.flag(environment, key)?.flag, let id = flag.release,
            let release = self.release(id, of: environment.organization)
        else { return [] }
        let status = patch.status ?? flag.status
        let serves = (patch.enabled ?? flag.enabled) && status == .active
        guard serves != flag.isServing, [.active, .paused].contains(status) else { return [] }
        if release.state == .paused { return serves ? [.releaseStaysPaused(id, key)] : [] }
        return serves ? [] : [.releasePauses(id, key)]
    }

    private func exceptionWarnings(
        of key: FlagKey,
        in environment: EnvironmentID,
        gates: [String] = []
    ) -> [Phrase] {
        guard let targeting = self.flag(environment, key)?.flag.targeting,
            !(targeting.rules.allSatisfy { $0.followsRollout || $0.isRolloutCondition }
                && targeting.targets.isEmpty && targeting.overrides.isEmpty)
        else { return [] }
        return [Self.unmeasured(key)]
            + gates.filter { !$0.isEmpty }.map {
                .gateExcludes($0, key)
            }
    }

    private static func unmeasured(_ key: FlagKey) -> Phrase {
        .exceptionsUnmeasured(key)
    }
}

extension Command {
    /// The flag whose users can get another variation after this command.
    fileprivate var reassignedFlag: FlagKey? {
        switch self {
        case .updateFlag(_, let key, let patch): patch.isDescription ? nil : key
        case .restoreFlag(_, let key, _, _), .emergencyRollback(_, let key),
            .setOverride(_, let key, _), .removeOverride(_, let key, _, _),
            .startRelease(_, let key, _):
            key
        case .tenancy(let command):
            if case .startExperiment(_, let key, _) = command.kind { key } else { nil }
        default: nil
        }
    }
}
