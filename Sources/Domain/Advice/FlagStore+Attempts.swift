package import BanderaReleases
internal import FlagStore
package import Flags

/// The result of a command that starts a release.
package enum ReleaseAttempt: Sendable {
    case started(Release)
    /// The release was proposed, and has not started.
    case proposed(Proposal)
    /// The release is part of a change set that was not applied.
    case postponed(ChangeSet)
}

extension FlagStore {
    /// The release of a flag that was started or proposed at a revision, if it is still stored.
    package func releaseAttempt(
        _ id: Revision,
        of key: FlagKey,
        in environment: EnvironmentID
    ) -> ReleaseAttempt? {
        var id = id
        if let set = self.changeSet(id, of: environment.organization)?.set {
            guard set.state != .staging, set.places.contains(environment) else { return nil }
            guard set.state == .applied else { return .postponed(set) }
            return self.releases(in: environment, flag: key)?
                .first { (set.firstRevision...set.revision).contains($0.id) }.map { .started($0) }
        }
        if let proposal = self.storedProposal(id, of: environment.organization) {
            guard proposal.environment == environment, proposal.releases(key) else { return nil }
            guard proposal.state == .applied else { return .proposed(self.current(proposal)) }
            // The last approval started the release.
            id = proposal.revision
        }
        guard let release = self.release(id, of: environment.organization),
            release.environment == environment, release.flag == key
        else { return nil }
        return .started(release)
    }

    /// The revision of a flag's unfinished release, or else of its latest release or proposal of one.
    ///
    /// Releases of a deleted flag with the same key do not count.
    package func latestReleaseAttempt(of key: FlagKey, in environment: EnvironmentID) -> Revision? {
        guard let flag = self.flag(environment, key)?.flag else { return nil }
        if let unfinished = flag.release { return unfinished }
        let started = self.releases(in: environment, flag: key)?.first?.id
        let proposed = self.proposals(in: environment)?.first { $0.releases(key) }?.id
        let object = ChangedObject(.flag, key.rawValue, in: environment.environment)
        let postponed = self.changeSets(changing: object, of: environment.organization).last {
            set in
            self.changeSet(set.id, of: set.organization)?.parts.contains { part in
                if case .startRelease = part.command { part.object == object } else { false }
            } == true
        }
        return [started, proposed, postponed?.id].compactMap { $0 }.filter {
            $0 > flag.createdRevision
        }.max()
    }
}

extension Proposal {
    fileprivate func releases(_ key: FlagKey) -> Bool {
        self.plan != nil && !self.changesGuardrails && self.subject == key.rawValue
    }
}
