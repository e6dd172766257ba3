package import BanderaReleases
package import Flags

/// The checks of a release's author and approvals before each step.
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
        guard self.rules.checksMandates, release.isUnfinished,
            Int(release.step) + 1 < release.plan.steps.count
        else { return nil }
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

    /// Keeps a release that is due at its step if its mandate has ended; `nil` if it may go on.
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
