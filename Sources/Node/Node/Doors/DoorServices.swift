internal import Gateway
internal import Panel
internal import PeerProtocol
internal import Raft

/// The state that the doors of all client loops share.
final class DoorServices: Sendable {
    let streams: SDKStreams
    let signIn: SignInSettings
    let drills: DrillFaults?
    let drillReports: DrillFolder?
    let pageReads = TenantTurns(atOnce: NodeLimits.pageReadsPerOrganizationMax)
    let pageUpdates = TenantTurns(atOnce: NodeLimits.pageReadsPerOrganizationMax)

    init(_ configuration: NodeConfiguration, drills: DrillFaults?) {
        self.streams = SDKStreams(
            node: configuration.node.rawValue,
            region: configuration.local.region
        )
        self.signIn = SignInSettings(
            address: configuration.web?.address ?? "",
            origin: configuration.web?.site(of: configuration.local) ?? "",
            providers: configuration.web?.providers ?? [:]
        )
        self.drills = drills
        self.drillReports = configuration.web?.drillReports.map(DrillFolder.init)
    }
}
