/// A change of an organization that release 591e845 does not know.
///
/// One case of `Command` for all of them, so that programs that list its cases keep compiling.
public struct TenancyCommand: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// Forgets an archived flag; its history stays, and its key can be used again.
        case deleteFlag(EnvironmentID, FlagKey)
        /// Forgets an environment with everything in it; its history stays.
        case removeEnvironment(EnvironmentID)
        /// Forgets an organization with everything that it has, its history too.
        case removeOrganization(String)
        /// Takes a former member's name out of the organization's records.
        case erasePerson(String, String)
        /// Deletes the oldest history of an organization, up to a revision at most.
        case pruneHistory(String, Revision)
        /// Deletes the oldest usage before the day of a time, if these rows have the SHA-256.
        case pruneUsage(String, Timestamp, String)
        /// Approves or rejects a proposal of the environment.
        case decideProposal(EnvironmentID, Revision, isApproved: Bool)
        /// Replaces the code references of a repository.
        case putCodeScan(CodeScan)
        /// Removes the code references of a repository.
        case removeCodeScan(EnvironmentID, String)
        case startExperiment(EnvironmentID, FlagKey, ExperimentPlan)
        /// Without a winner, the flag returns to its state before the experiment.
        case stopExperiment(EnvironmentID, FlagKey, winner: String)
        /// By the leader: a decision or a result of an experiment.
        case steer(SteeringCommand)
    }

    package let kind: Kind

    package init(kind: Kind) { self.kind = kind }
}

extension TenancyCommand {
    /// The environment that it is about; `nil` for an organization as a whole.
    package var place: EnvironmentID? {
        switch self.kind {
        case .deleteFlag(let place, _), .removeEnvironment(let place),
            .decideProposal(let place, _, _), .removeCodeScan(let place, _):
            place
        case .pruneHistory, .pruneUsage: nil
        case .startExperiment(let place, _, _), .stopExperiment(let place, _, _): place
        case .steer(let command): command.environment
        case .putCodeScan(let scan): scan.environment
        case .removeOrganization, .erasePerson: nil
        }
    }

    /// The organization that it is about.
    package var organization: String {
        switch self.kind {
        case .pruneHistory(let id, _), .pruneUsage(let id, _, _): id
        case .removeOrganization(let id), .erasePerson(let id, _): id
        default: self.place?.organization ?? ""
        }
    }

    /// What it takes.
    var accessAction: AccessAction {
        switch self.kind {
        case .deleteFlag, .removeEnvironment: .manageTenancy
        case .removeOrganization, .pruneHistory, .pruneUsage: .managePlatform
        // Anybody may withdraw what they proposed.
        case .decideProposal(_, _, let isApproved): isApproved ? .release : .prepare
        case .erasePerson: .manageAccess
        case .startExperiment, .stopExperiment: .release
        case .steer: .manageCluster
        case .putCodeScan, .removeCodeScan: .uploadReferences
        }
    }
}
