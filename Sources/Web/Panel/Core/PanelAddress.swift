package import Flags
internal import Gateway

/// An address of the panel: `/panel/ORGANIZATION/ENVIRONMENT/SECTION/…`.
package struct PanelAddress: Hashable, Sendable {
    /// Where all addresses of the panel begin.
    package static let root = ["panel"]
    /// What a proxy puts before the root, such as `/flags`; `PanelSite` binds it for each request.
    static let prefix = TaskLocal(wrappedValue: "")
    static var home: String { Self.link([]) }
    static var signIn: String { Self.link(["sign-in"]) }
    /// Stands for the organization or the environment while there is none.
    static let none = "_"

    let environment: EnvironmentID
    let section: PanelSection
    /// The parts of the path after the section, such as the key of a flag.
    let rest: [String]

    init(_ environment: EnvironmentID, _ section: PanelSection = .overview, _ rest: [String] = []) {
        self.environment = environment
        self.section = section
        self.rest = rest
    }

    /// Reads the parts of a path after the root; `nil` if they name no section.
    init?(path: [String]) {
        guard path.count >= 2, let section = PanelSection(rawValue: path.dropFirst(2).first ?? "")
        else { return nil }
        let environment = EnvironmentID(organization: path[0], environment: path[1])
        self.init(environment, section, Array(path.dropFirst(3)))
    }

    var link: String {
        let place = [self.environment.organization, self.environment.environment]
        return Self.link(
            place + (self.section == .overview ? [] : [self.section.rawValue]) + self.rest
        )
    }

    /// The link with those parameters that have a value.
    func link(_ query: [(String, String)]) -> String {
        let given = query.filter { !$0.1.isEmpty }
        return given.isEmpty ? self.link : "\(self.link)?\(WebAddress.encode(query: given))"
    }

    /// The link to the page of an alert.
    package static func link(to alert: Alert) -> String {
        Self(alert.environment, .alerts, [alert.id.description]).link
    }

    /// The link to the page of a flag.
    package static func link(toFlag key: String, in environment: EnvironmentID) -> String {
        Self(environment, .flags, [key]).link
    }

    /// The link to a proposal; without one, to the running release of the flag.
    package static func link(
        toProposal id: Revision?,
        flag: String,
        in environment: EnvironmentID
    ) -> String {
        id.map { Self(environment, .approvals).link + "#proposal-\($0)" } ?? Self(
            environment,
            .releases
        ).link + "#release-\(flag)"
    }

    /// The link to the rows of some revisions in the audit log.
    package static func link(
        toRevisions range: ClosedRange<Revision>,
        in environment: EnvironmentID
    ) -> String {
        Self(environment, .audit).link([("q", "r\(range.lowerBound)-\(range.upperBound)")])
    }

    /// A link to any path below the root.
    static func link(_ parts: [String]) -> String {
        self.prefix.get() + "/" + (self.root + parts).map(WebAddress.encode).joined(separator: "/")
    }
}
