/// A mutation that a client asks for: packed once by the client, opaque through forward, log and
/// replication, unpacked and judged when it is applied.
///
/// Indirect, because a command is passed on many times, and some cases are large.
public indirect enum Command: Hashable, Sendable {
    /// Opens a client session; the answer's revision is the session's id (dissertation §6.3).
    case openSession
    case putOrganization(Organization)
    case putEnvironment(Environment)
    case putPlan(Plan)
    case putCompany(Company)
    /// The organization and the plan's id.
    case removePlan(String, String)
    /// The organization and the company's id.
    case removeCompany(String, String)
    case putMember(TeamMember)
    /// The organization and the member's name.
    case removeMember(String, String)
    case createToken(AccessToken)
    /// The organization and the token's id.
    case revokeToken(String, String)
    case createFlag(EnvironmentID, FlagDefinition)
    case updateFlag(EnvironmentID, FlagKey, FlagPatch)
    case archiveFlag(EnvironmentID, FlagKey)
    /// Makes a flag what it was at an earlier revision, whose contents the definition is.
    case restoreFlag(EnvironmentID, FlagKey, FlagDefinition, from: Revision)
    case setOverride(EnvironmentID, FlagKey, Override)
    case removeOverride(EnvironmentID, FlagKey, OverrideLevel, subject: String)
    case putSegment(EnvironmentID, SegmentDefinition)
    case removeSegment(EnvironmentID, key: String)
    /// Off everywhere, 0 %, rolled back, its release ended, an alert raised: whatever state the flag
    /// is in.
    case emergencyRollback(EnvironmentID, FlagKey)
    case startRelease(EnvironmentID, FlagKey, ReleasePlan)
    /// `step` is the step that the caller saw; the release must still be there.
    case controlRelease(EnvironmentID, FlagKey, ReleaseAction, step: UInt32)
    /// The organization and the alert.
    case acknowledgeAlert(String, Revision)
    /// By the leader: a flag's date has come.
    case recordSchedule(EnvironmentID, FlagKey, ScheduleEdge, date: Timestamp)
    /// By the leader: the release has waited for everything that its step waits for.
    case advanceRelease(EnvironmentID, FlagKey, release: Revision, step: UInt32)
    /// By a node: what it counted.
    case recordUsage(UsageBatch)
    /// What concerns no organization.
    case cluster(ClusterCommand)
    /// What else there is to change in an organization.
    case tenancy(TenancyCommand)

    /// Whether it goes before all that waits: it takes a flag back.
    package var isUrgent: Bool {
        switch self {
        case .emergencyRollback, .restoreFlag: true
        case .tenancy(let command):
            if case .steer(let steering) = command.kind {
                steering.decision?.action == .rollback
            } else {
                false
            }
        default: false
        }
    }
}
