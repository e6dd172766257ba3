import ClusterTestKit
import PropertyTestKit
import Testing
import VirtualCluster

/// Random commits that rename and reorder a blocklist and a list of pilots, among people who edit those lists.
struct ListSequenceTests {
    private static let users = ["ana", "bob", "eva", "tom"]

    private enum Role: Int, CaseIterable {
        case blocked, pilots
    }

    private struct File {
        /// The IDs of each list, and the number in its key, by its role.
        var members: [Set<String>] = [["tom"], ["ana", "bob", "tom"]]
        var versions = [0, 0]
        var testers: Set<String> = []
        var isBlockFirst = true

        func key(_ role: Role) -> String { "\(role)\(self.versions[role.rawValue])" }

        var text: String {
            let list = { (ids: Set<String>) in ids.sorted().joined(separator: ", ") }
            let segments = Role.allCases.map {
                "{key: \(self.key($0)), included: [\(list(self.members[$0.rawValue]))]}"
            }
            let rules = [
                "'segment \(self.key(.blocked)) -> off'", "'segment \(self.key(.pilots))'",
            ]
            return """
                segments: [\(segments.joined(separator: ", "))]
                flags:
                  - key: pay
                    enabled: true
                    status: active
                    targets: [\(self.testers.isEmpty ? "" : "{variation: 'on', values: [\(list(self.testers))]}")]
                    rules: [\((self.isBlockFirst ? rules : rules.reversed()).joined(separator: ", "))]
                """
        }

        mutating func edit(_ random: inout SeededGenerator) {
            let (role, user) = (random.pick(Role.allCases), random.pick(users))
            switch random.below(6) {
            case 0, 1: self.members[role.rawValue].formSymmetricDifference([user])
            case 2, 3: self.versions[role.rawValue] += 1
            case 4: self.testers.formSymmetricDifference([user])
            default: self.isBlockFirst.toggle()
            }
        }

        /// Whether it decides anew about a user whom a person has stopped in a list.
        func differs(from other: File, for user: String, in role: Role) -> Bool {
            self.members[role.rawValue].contains(user)
                != other.members[role.rawValue].contains(user)
                || role == .pilots && self.testers.contains(user) != other.testers.contains(user)
        }
    }

    /// An edit by a person, which was to keep the flag from a user.
    private struct Stop {
        let role: Role
        let user: String
        /// The hour from which it holds.
        let hour: Int
    }

    private let admin: User
    /// The last files that were accepted.
    private var file = File()
    /// Whether they wait for the next hour.
    private var isWaiting = false
    private var hour = 0
    private var stops: [Stop] = []
    private var script: [String] = []

    init() throws { self.admin = try Acme.start() }

    @Test(arguments: 1...PropertyCases.count(40))
    mutating func whomPeopleHaveStoppedStaysOff(seed: Int) throws {
        var random = SeededGenerator(seed: UInt64(seed))
        let options = seed % 2 == 0 ? "--prune" : ""
        try self.commit(self.file, options)
        for _ in 0..<16 {
            switch random.below(7) {
            case 0, 1: try self.stop(&random)
            case 2:
                self.script.append("wait")
                self.hour += 1
                self.admin.cluster.skip(.seconds(3_601))
                self.isWaiting = false
            default:
                guard !self.isWaiting else { continue }
                var next = self.file
                next.edit(&random)
                try self.commit(next, options + (random.isOne(in: 3) ? " --at 50m" : ""))
            }
            for stop in self.stops where try stop.hour <= self.hour && self.isServed(stop.user) {
                Issue.record("\(stop) has ended:\n\(self.script.joined(separator: "\n"))")
                return
            }
        }
    }

    private mutating func commit(_ file: File, _ options: String) throws {
        let outcome = try self.admin.outcome(
            "apply -f - --source git \(options) -o json",
            input: file.text
        )
        self.script.append("commit \(options) \(file): \(outcome.error)")
        guard outcome.status == 0 else {
            #expect(outcome.error.contains("with these files"), "\(self.script)")
            return
        }
        self.stops.removeAll { file.differs(from: self.file, for: $0.user, in: $0.role) }
        self.file = file
        self.isWaiting = options.contains("--at")
    }

    /// Blocks a user, or removes a pilot, in the list that the flag uses now.
    private mutating func stop(_ random: inout SeededGenerator) throws {
        let (role, user) = (random.pick(Role.allCases), random.pick(Self.users))
        let flag = try self.admin.flag("pay")
        let keys = flag["rules"].array.map { $0["clauses"].array[0]["values"].array[0].string }
        let key = try #require(keys.first { $0.hasPrefix("\(role)") })
        // Only an edit that the files lack is one of a person.
        guard self.file.members[role.rawValue].contains(user) == (role == .pilots),
            !flag["targets"].description.contains(user), try self.isServed(user),
            role == .pilots ? !self.file.testers.contains(user) : keys[0] == key
        else { return }
        let delay = random.pick([0, 0, 1, 2])
        let time = delay == 0 ? "" : "--at \(delay * 60 - random.pick([5, 20]))m"
        let command = "segment \(role == .blocked ? "add" : "remove") \(key) \(user) \(time)"
        let outcome = try self.admin.outcome("\(command) -o json")
        // The files that wait can have pruned the list by then.
        guard outcome.status == 0 || !outcome.error.contains("there is no segment") else { return }
        let answer = try JSON(parsing: outcome.output)
        self.script.append("\(command): \(answer["warnings"]) \(answer["effects"])")
        // Its answer can say that it will not have this effect.
        guard answer["effects"].each("kind").array.contains("loss"),
            !answer["warnings"].description.contains("stays on for")
        else { return }
        self.stops.append(Stop(role: role, user: user, hour: self.hour + delay))
    }

    private func isServed(_ user: String) throws -> Bool {
        try self.admin.run("evaluate pay --user \(user)")["value"] == true
    }
}
