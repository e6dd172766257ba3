package import BanderaReleases
package import Flags

extension Proposal {
    /// Completes the proposal to start an experiment, or to stop it; `nil` for other commands.
    func with(_ command: TenancyCommand, leaving flag: Flag, under rules: FormatRules) -> Proposal?
    {
        var proposal = self
        proposal.flag = flag.definition
        switch command.kind {
        case .startExperiment(_, _, let plan): proposal.experiment = plan
        case .stopExperiment(_, _, let winner) where !winner.isEmpty: break
        case .stopExperiment where rules.guardsExperimentStops:
            proposal.action = HistoryAction.revoke.rawValue
        default: return nil
        }
        return proposal
    }

    /// The command that `with` was given; `nil` if the proposal is not about an experiment.
    package var experimentCommand: TenancyCommand? {
        guard self.kind == ObjectHistoryRow.Kind.experiment.rawValue, let flag = self.flag else {
            return nil
        }
        if let plan = self.experiment {
            return TenancyCommand(kind: .startExperiment(self.environment, flag.key, plan))
        }
        let winner = flag.rollout == .none ? flag.offVariation : flag.onVariation
        let hasWinner = self.action != HistoryAction.revoke.rawValue
        return TenancyCommand(
            kind: .stopExperiment(self.environment, flag.key, winner: hasWinner ? winner : "")
        )
    }
}
