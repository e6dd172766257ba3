internal import Advice
internal import BanderaClientProtocol
package import BanderaReleases
internal import Changes
internal import FlagStore
package import Flags
internal import Service

extension CallerView {
    /// The submitted change sets that change an environment or are listed in it, newest first.
    package func changeSets(in environment: EnvironmentID) -> [ChangeSet] {
        let all = self.store(.readReleases, in: environment)?
            .changeSets(of: environment.organization)
        return (all ?? []).compactMap { self.visible($0, in: environment) }
    }

    /// The proposed and scheduled sets that change a flag and can still run, oldest first.
    package func changeSets(changing key: FlagKey, in environment: EnvironmentID) -> [ChangeSet] {
        let object = ChangedObject(.flag, key.rawValue, in: environment.environment)
        return self.changeSets(changingAnyOf: [object], in: environment)
    }

    /// The same for several flags and segments of an environment.
    package func changeSets(
        changingAnyOf objects: Set<ChangedObject>,
        in environment: EnvironmentID
    ) -> [ChangeSet] {
        guard let store = self.store(.readReleases, in: environment) else { return [] }
        let all = objects.flatMap { store.changeSets(changing: $0, of: environment.organization) }
        return Dictionary(all.map { ($0.id, $0) }) { $1 }.values.sorted { $0.id < $1.id }
            .compactMap { self.visible($0, in: environment) }
    }

    /// The first parts of a waiting set that the caller may read; none after it has ended.
    package func parts(of id: Revision, in environment: EnvironmentID) -> [ChangePart] {
        let stored = self.store(.readReleases, in: environment)?
            .changeSet(id, of: environment.organization)
        guard let stored, stored.set.isWaiting else { return [] }
        return stored.parts.prefix(ChangeSetLimits.flagsNamedMax).filter(
            self.caller.authority.mayRead
        )
    }

    /// The objects that those parts change, each once.
    package func objects(of id: Revision, in environment: EnvironmentID) -> [ChangedObject] {
        var seen: Set<ChangedObject> = []
        let parts = self.parts(of: id, in: environment)
        return parts.map(Claims(of: parts).object).filter { seen.insert($0).inserted }
    }

    /// The plan of an open proposal, or of the first parts of its change set.
    package func plan(
        of proposal: Proposal,
        in environment: EnvironmentID,
        partsMax: Int
    ) -> PlanView? {
        guard proposal.kind != ChangeSet.kind else {
            return self.plan(ofSet: proposal.id, in: environment, parts: 0..<partsMax)
        }
        guard self.store(.readReleases, in: proposal.environment) != nil else { return nil }
        return self.view(of: ChangePlan(proposal, in: self.planning))
    }

    package func changeSet(_ id: Revision, in environment: EnvironmentID) -> ChangeSet? {
        self.store(.readReleases, in: environment)?.changeSet(id, of: environment.organization)
            .flatMap { self.visible($0.set, in: environment) }
    }

    /// The reasons why waiting changes would not run, by ID.
    package func problems(in environment: EnvironmentID) -> [Revision: Phrase] {
        guard let store = self.store(.readReleases, in: environment) else { return [:] }
        return self.forecasts.problems(of: environment.organization) {
            store.obstacles(in: environment.organization, at: self.now).mapValues {
                $0.cause(for: self.caller.authority)
            }
        }
    }

    /// The reason why the next step of a release would not start.
    package func problem(of release: Release) -> Phrase? {
        self.store(.readReleases, in: release.environment)?.obstacle(to: release)
    }

    /// Whether a release needs another author or reviewer.
    package func needsTakeOver(_ release: Release) -> Bool {
        self.store(.readReleases, in: release.environment)?.lapse(of: release) != nil
    }

    /// The number of approvals that a proposal needs.
    package func approvalsNeeded(for proposal: Proposal) -> Int {
        self.store(.readReleases, in: proposal.environment)?.approvalsNeeded(for: proposal) ?? 1
    }

    /// The settings of environments in the change set of a proposal.
    package func settings(in proposal: Proposal) -> [Environment] {
        let stored = self.store(.readReleases, in: proposal.environment)?.changeSet(of: proposal)
        return stored?.parts.compactMap { part -> Environment? in
            guard case .putEnvironment(let setting) = part.command,
                self.caller.authority.mayRead(part)
            else {
                return nil
            }
            return setting
        } ?? []
    }

    /// Whether a proposal is open, and the caller's approval would count.
    package func canApprove(_ proposal: Proposal) -> Bool {
        proposal.state == .open && self.obstacle(toApproving: proposal) == nil
    }

    /// The plan of a range of the parts of a waiting set, as far as the caller may read them.
    ///
    /// - Parameter only: the objects whose parts are wanted; `nil` for all.
    package func plan(
        ofSet id: Revision,
        in environment: EnvironmentID,
        changing only: Set<ChangedObject>? = nil,
        parts range: Range<Int>
    ) -> PlanView? {
        guard
            let stored = self.store(.readReleases, in: environment)?.changeSet(
                id,
                of: environment.organization
            ), stored.set.isWaiting
        else { return nil }
        let first = Array(
            stored.parts.lazy.filter { only?.contains($0.object) ?? true }.prefix(range.upperBound)
        )
        let plan = ChangePlan(
            waiting: stored,
            parts: first.filter(self.caller.authority.mayRead),
            hiding: first.prefix(range.lowerBound).count(where: self.caller.authority.mayRead),
            in: self.planning
        )
        return self.view(of: plan)
    }

    /// The set without the keys of environments that the caller may not read; `nil` if it is not about this one.
    private func visible(_ set: ChangeSet, in environment: EnvironmentID) -> ChangeSet? {
        guard set.state != .staging,
            set.home == environment.environment || set.places.contains(environment)
        else { return nil }
        var set = set
        if !set.places.allSatisfy({ self.caller.authority.permits(.readFlags, in: $0) }) {
            set.flags = []
            set.conflict = nil
            set.problem = ""
        }
        return set
    }
}
