internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

extension PanelView {
    /// Whether the cluster's format level has change sets.
    var hasChangeSets: Bool { self.store.format >= FormatLevel.events }

    /// Whether the reader can choose a time for a change.
    func canSchedule(_ change: PanelChange, _ run: PlanView) -> Bool {
        guard self.hasChangeSets, !change.isSensitive, !run.plan.writes.isEmpty else {
            return false
        }
        return run.plan.writes.map(\.part).allSatisfy {
            $0.isAllowed && [.flag, .segment].contains($0.object.kind)
        }
    }

    /// The permission that a control needs whose change can be proposed.
    func proposable(_ right: AccessAction) -> AccessAction {
        self.store.mayPropose(right, in: self.environment) ? .prepare : right
    }

    /// The permission that the reader needs to start an action.
    func right(for action: any PanelAction.Type) -> AccessAction {
        action.isProposable ? self.proposable(action.right) : action.right
    }

    /// The mark of a waiting change that would not run; empty without a problem.
    func notice(ofProblem problem: Phrase?) -> HTML {
        problem.map {
            .notice(
                .warn,
                "<p><b>\(self.say("Blocked.", "Bloqueado."))</b> \(self.clusterMessage($0)).</p>"
            )
        } ?? ""
    }

    /// The request that makes writes together; `nil` if they can only be made one by one.
    func changeSet(of writes: [WriteRequest]) -> ChangeRequest? {
        guard self.hasChangeSets, let organization = writes.first?.command.organization,
            writes.allSatisfy({
                ChangePart($0.command).isAllowed && $0.command.organization == organization
            })
        else { return nil }
        return ChangeRequest(organization: organization, changes: writes, terms: ChangeTerms())
    }
}
