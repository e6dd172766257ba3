internal import BanderaReleases
package import FlagStore
package import Flags

/// The parts of a plan that follow from the state.
extension FlagStore {
    /// The permissions that a part requires in this state.
    package func rights(for part: ChangePart) -> [AccessQuestion] {
        let command = part.command
        var actions = command.singleChanges.map(\.leastAction)
        switch command {
        case .createFlag(_, let flag): actions = flag.accessActions()
        case .updateFlag(let environment, let key, let patch):
            actions = [patch.accessAction(on: self.flag(environment, key)?.flag.status ?? .draft)]
        case .archiveFlag(let environment, let key)
        where self.flag(environment, key)?.flag.status != .draft:
            actions = [.release]
        case .putSegment(let environment, let segment)
        where self.isServed(segment: segment.key, in: environment):
            actions = [.release]
        case .putOrganization(let organization):
            actions = [organization.accessAction(replacing: self.organization(organization.id))]
        default: break
        }
        return actions.map {
            AccessQuestion($0, organization: command.organization, environment: command.environment)
        }
    }

    /// The change set whose proposal a command approves.
    package func changeSet(approvedBy command: Command) -> ChangeSet? {
        guard case .tenancy(let command) = command,
            case .decideProposal(let environment, let id, isApproved: true) = command.kind
        else { return nil }
        return self.changeSet(id, of: environment.organization)?.set
    }

    /// The impact on users of a waiting set, after the schedules that it depends on.
    func impact(of stored: StoredChangeSet, _ stamp: CommandStamp) -> ChangeImpact {
        let set = stored.set
        let parts = Array(stored.parts)
        let outlook = self.outlook(for: parts, of: set)
        let due = StoredChangeSet(
            set,
            portions: [parts.map { outlook.rebased($0, source: set.source) }]
        )
        guard let (run, effects) = try? outlook.store.trial(of: due, stamp, checksBases: false)
        else {
            return ChangeImpact()
        }
        return run.store.impact(of: effects, since: outlook.store, at: set.at ?? stamp.time)
    }

    /// The impact on users of the effects that led from `before` to this state.
    package func impact(
        of effects: [Effect],
        since before: FlagStore,
        at now: Timestamp
    ) -> ChangeImpact {
        var edits:
            [EnvironmentID: (flags: Set<FlagKey>, segments: Set<String>, releases: Set<Revision>)] =
                [:]
        for effect in effects {
            switch effect {
            case .flag(let row):
                edits[row.environment, default: ([], [], [])].flags.insert(row.after.key)
            case .segment(let place, let segment):
                edits[place, default: ([], [], [])].segments.insert(segment.key)
            case .release(let release):
                edits[release.environment, default: ([], [], [])].releases.insert(release.id)
            default: continue
            }
        }
        var impact = ChangeImpact()
        for (environment, edit) in edits.sorted(by: { $0.key < $1.key }) {
            guard let view = self.view(of: environment) else { continue }
            let old = before.view(of: environment).map { FlagSource($0, at: now) }
            // Only the first flags are analyzed: those that users already have can lose something.
            let flags = edit.flags.sorted()
            let isServed = { (key: FlagKey) in old?.flag(key)?.isServing == true }
            let own = self.impact(
                flags: flags.filter(isServed) + flags.filter { !isServed($0) },
                segments: edit.segments.sorted(),
                releases: edit.releases.sorted(),
                in: environment,
                from: old ?? FlagSource(at: now, flag: { _ in nil }, segment: { _ in nil }),
                to: FlagSource(view, at: now)
            )
            impact.add(own, in: edits.count > 1 ? environment : nil)
        }
        return impact
    }
}
