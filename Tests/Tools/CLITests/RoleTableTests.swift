import BanderaClientProtocol
import BanderaReleases
import BanderaWire
import FlagStore
import Flags
import FoundationEssentials
import RepositoryTestKit
import Testing

@testable import CLI

/// The table of roles in the pages for people, held against every command, every role, and an organization
/// that is the caller's own, another's or nobody's.
@Suite struct RoleTableTests {
    /// A row of the table: commands, and who may run them.
    struct Rule {
        let commands: [String]
        let roles: Set<Role>
    }

    /// Commands that ask no cluster, or another one than they change.
    private static let local: Set<String> = [
        "cluster create", "cluster join", "cluster invite",
        "cluster restore", "cluster verify-backup", "cluster list-backups", "probe",
        "node", "relay", "demo", "version", "certificates init", "certificates issue",
        "cluster recover",
        "certificates renew", "certificates show", "drill list", "drill report",
        "cluster init",
        "explain", "man-pages", "login", "logout", "validate", "experiment plan",
    ]

    private static let folder: String = Repository.root + "/Sources/Documentation"

    /// Reads the rows whose first cell has commands and whose second cell names the least role.
    private static func table(_ page: String) throws -> [Rule] {
        let path = "\(self.folder)/\(page)"
        let text = try String(contentsOf: URL(filePath: path), encoding: .utf8)
        return text.split(separator: "\n").compactMap { line -> Rule? in
            let cells = line.split(separator: "|", omittingEmptySubsequences: false)
            guard line.hasPrefix("| `"), cells.count == 5 else { return nil }
            let named = cells.map { cell in
                cell.split(separator: "`", omittingEmptySubsequences: false).enumerated()
                    .filter { $0.offset % 2 == 1 }.map { String($0.element) }
            }
            guard named[2].count == 1, let least = Role(rawValue: named[2][0]) else {
                return nil
            }
            let people = Role.allCases.filter { $0.isHuman && $0.rank <= least.rank }
            return Rule(
                commands: named[1],
                roles: Set(people + named[3].compactMap { Role(rawValue: $0) })
            )
        }
    }

    @Test(arguments: ["Reference/Access.md", "es/Reference/Access.md"])
    func theTableHasEveryCommandOnce(page: String) throws {
        let listed = try Self.table(page).flatMap(\.commands)
        let known = Set(Bandera.leaves("")).subtracting(Self.local)
        #expect(Set(listed).count == listed.count)
        #expect(Set(listed).subtracting(known) == [], "these are no commands")
        #expect(known.subtracting(listed) == [], "these are missing")
    }

    @Test func bothLanguagesSayTheSame() throws {
        let (english, spanish) = (
            try Self.table("Reference/Access.md"), try Self.table("es/Reference/Access.md")
        )
        #expect(english.map(\.commands) == spanish.map(\.commands))
        #expect(english.map(\.roles) == spanish.map(\.roles))
    }

    @Test func everyRoleMayRunWhatTheTableSaysAndNothingElse() throws {
        let samples = RoleTableSamples()
        let own = EnvironmentID(organization: "acme", environment: "production")
        let foreign = EnvironmentID(organization: "globex", environment: "production")
        let missing = EnvironmentID(organization: "nobody", environment: "production")
        for rule in try Self.table("Reference/Access.md") {
            for command in rule.commands {
                let calls = try #require(RoleTableSamples.calls[command], "\(command)")
                for role in Role.allCases {
                    let comment: Comment = "\(role.rawValue): \(command)"
                    let isAllowed = calls(own).allSatisfy { samples.refusal($0, to: role) == nil }
                    #expect(isAllowed == rule.roles.contains(role), comment)
                    guard role != .superAdmin else { continue }
                    for call in calls(foreign) where !RoleTableSamples.isPlaceless(call) {
                        let refusal = samples.refusal(call, to: role)
                        #expect(refusal != nil && refusal?.contains("globex") == false, comment)
                    }
                    // Whether there is such an organization makes no difference.
                    #expect(
                        calls(foreign).map { samples.refusal($0, to: role) }
                            == calls(missing).map { samples.refusal($0, to: role) },
                        comment
                    )
                }
            }
        }
    }
}
