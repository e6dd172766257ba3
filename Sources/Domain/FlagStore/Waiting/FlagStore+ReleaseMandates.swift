package import BanderaReleases
package import Flags

/// The checks of a release's author, approvals and prerequisites before each step.
extension FlagStore {
    /// The release without the approvals of its current step that no longer count.
    func current(_ release: Release) -> Release {
        guard self.rules.checksMandates, release.isUnfinished else { return release }
        var current = release
        current.approvals.removeAll {
            $0.step == release.step && !self.isValid($0, in: [release.environment])
        }
        return current
    }

    /// The reason why the next step of a release would not start; `nil` if there is none.
    package func obstacle(to release: Release) -> Phrase? {
        self.lapse(of: release) ?? self.closedPrerequisite(of: release)
    }

    /// Nobody would try the steps, and the prerequisite's return would then reach everybody at once.
    func closedPrerequisite(of release: Release) -> Phrase? {
        let place = release.environment
        guard self.rules.releasesFollowPrerequisites, release.hasNextStep,
            self.flag(place, release.flag)?.flag.targeting.prerequisites.isEmpty == false
        else { return nil }
        let own = ChangedObject(.flag, release.flag.rawValue, in: place.environment)
        return self.objects(usedBy: [own], in: place.organization).filter {
            $0 != own && $0.kind == .flag
                && self.flag(place, FlagKey($0.subject))?.flag.isServing != true
        }.map(\.subject).min().map { .prerequisiteIsOff($0) }
    }

    /// The reason why a release needs another author or reviewer; `nil` if there is none.
    package func lapse(of release: Release) -> Phrase? {
        guard self.rules.checksMandates, release.hasNextStep else { return nil }
        do {
            _ = try self.stamp(under: Mandate(of: release), self.nextStamp)
            return nil
        } catch {
            return error.phrase
        }
    }

    /// Lets the caller take the place of the author or the reviewer that a release lacks.
    func renewMandate(of release: inout Release, _ stamp: CommandStamp) throws(Refusal) {
        release.pause(at: self.time, revision: release.revision)
        guard self.authority(under: Mandate(of: release)) != nil else {
            return release.handOver(to: stamp.principal, identities: self)
        }
        let place = release.environment
        release.startApprovals.removeAll { !self.isValid($0, in: [place]) }
        try Refusal.releasing { () throws(ReleasesError) in
            try release.approveAsWhole(by: stamp.principal, at: self.time, identities: self)
        }
    }

    /// Keeps a release that is due at its step if there is an obstacle; `nil` if it may go on.
    mutating func hold(_ before: Release, _ stamp: CommandStamp) -> [Effect]? {
        let evaluations = self.evaluations(of: before.flag, in: before.environment)
        guard before.isDue(now: self.time, evaluations: evaluations) else { return nil }
        var after = self.current(before)
        var stamp = stamp
        after.revision = stamp.revision
        if let obstacle = self.obstacle(to: before) {
            after.pause(at: self.time, revision: stamp.revision)
            stamp.reason = Phrase.releaseHeld(before.flag, obstacle).english
            return self.keep(after, since: before, .releasePause, stamp)
                + self.raise(
                    .releaseStopped,
                    of: before.flag,
                    in: before.environment,
                    stamp.reason,
                    isWarning: false,
                    stamp
                )
        }
        guard after.approvals != before.approvals else { return nil }
        stamp.reason = Phrase.stepApprovalLapsed.english
        return self.keep(after, since: before, .update, stamp)
    }
}

extension Release {
    fileprivate var hasNextStep: Bool {
        self.isUnfinished && Int(self.step) + 1 < self.plan.steps.count
    }
}
