package import BanderaReleases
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
        self.proposal(approvedBy: command).flatMap(self.changeSet(of:))?.set
    }

    /// The proposal that a command approves.
    package func proposal(approvedBy command: Command) -> Proposal? {
        guard case .tenancy(let command) = command,
            case .decideProposal(let environment, let id, isApproved: true) = command.kind
        else { return nil }
        return self.storedProposal(id, of: environment.organization)
    }

}
