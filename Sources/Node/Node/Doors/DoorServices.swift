internal import FoundationEssentials
internal import Gateway
internal import Panel

/// The state that the doors of all client loops share.
final class DoorServices: Sendable {
    let traces = TraceJoiner()
    let signIn: SignInSettings
    let drills: DrillFaults?
    let drillReports: DrillFolder?
    let pageReads = TenantTurns(atOnce: NodeLimits.pageReadsPerOrganizationMax)
    let pageUpdates = TenantTurns(atOnce: NodeLimits.pageReadsPerOrganizationMax)

    init(_ configuration: NodeConfiguration, drills: DrillFaults?) {
        self.signIn = SignInSettings(
            address: configuration.web?.address ?? "",
            origin: configuration.web?.site(of: configuration.local) ?? "",
            providers: configuration.web?.providers ?? [:]
        ) { [path = configuration.credentials.authority] in Self.certificates(at: path) }
        self.drills = drills
        self.drillReports = configuration.web?.drillReports.map(DrillFolder.init)
    }

    /// The certificates in a PEM file, without anything else that it holds.
    private static func certificates(at path: String) -> String {
        let text = String(
            decoding: FileManager.default.contents(atPath: path) ?? Data(),
            as: UTF8.self
        )
        var isInside = false
        return text.split(whereSeparator: \.isNewline).filter { line in
            defer { if line.hasPrefix("-----END") { isInside = false } }
            if line.hasPrefix("-----BEGIN") {
                isInside = line.hasPrefix("-----BEGIN CERTIFICATE-----")
            }
            return isInside
        }.map { $0 + "\n" }.joined()
    }
}
