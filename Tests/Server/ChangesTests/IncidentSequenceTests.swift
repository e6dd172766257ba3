import ClusterTestKit
import PropertyTestKit
import Testing
import VirtualCluster

/// Random commits among incidents that begin and end, against a model of plain sets.
struct IncidentSequenceTests {
    /// A user's ID, company, role and plan, none of which is the name of another.
    private static let people = [
        ["ana", "bank", "USER", "A"], ["bob", "bank", "GUEST", "A"], ["eva", "shop", "USER", "B"],
        ["tom", "shop", "GUEST", "B"], ["kim", "farm", "USER", "A"], ["lu", "mill", "USER", "C"],
    ]
    private static let kinds = ["user", "company", "role", "plan"]

    private static func kind(of name: String) -> String {
        Self.kinds[Self.people.compactMap { $0.firstIndex(of: name) }[0]]
    }

    private static func users(_ names: some Sequence<String>) -> Set<String> {
        let names = Set(names)
        return Set(Self.people.filter { !names.isDisjoint(with: $0) }.map { $0[0] })
    }

    private struct File {
        var isForAll = false
        var testers: Set = ["ana"]
        var overrides: Set<String> = []
        var locks: Set<String> = []
        var companies: Set<String> = []
        var members: Set = ["eva", "lu"]
        /// The numbers in the names of the rule, of the segment and of the off variation.
        var names = [0, 0, 0]

        var named: Set<String> { self.testers.union(self.overrides).union(self.companies) }

        var served: Set<String> {
            users(
                self.isForAll
                    ? ["USER", "GUEST"] : self.named.union(self.members).union(self.locks)
            )
        }

        var text: String {
            let list = { (names: Set<String>) in names.sorted().joined(separator: ", ") }
            let overrides = self.overrides.union(self.locks).sorted().map {
                "{level: \(kind(of: $0)), subject: \($0), variation: 'on', locked: \(self.locks.contains($0))}"
            }
            let customers =
                self.companies.isEmpty ? "" : "'paying: company in \(list(self.companies))'"
            return """
                segments: [{key: beta\(self.names[1]), included: [\(list(self.members))]}]
                flags:
                  - key: pay
                    enabled: true
                    status: active
                    rollout_percentage: \(self.isForAll ? 100 : 0)
                    variations: [{name: 'on', value: true}, {name: off\(self.names[2]), value: false}]
                    targets: [\(self.testers.isEmpty ? "" : "{variation: 'on', values: [\(list(self.testers))]}")]
                    overrides: [\(overrides.joined(separator: ", "))]
                    rules: ['pilot\(self.names[0]): segment beta\(self.names[1])', \(customers)]
                """
        }

        mutating func edit(_ random: inout SeededGenerator) {
            let person = random.pick(people)
            switch random.below(10) {
            case 0: self.isForAll.toggle()
            case 1, 2: self.testers.formSymmetricDifference([person[0]])
            case 3, 4: self.overrides.formSymmetricDifference([person[random.pick([0, 1, 3])]])
            case 5: self.locks = self.locks.isEmpty && random.isOne(in: 2) ? [person[3]] : []
            case 6: self.companies.formSymmetricDifference([person[1]])
            case 7: self.members.formSymmetricDifference([person[0]])
            default: self.names[random.below(3)] += 1
            }
        }
    }

    private struct Incident {
        let name: String
        let isOverride: Bool
        let id: JSON
        /// The users who did not have the flag after its command.
        let stopped: Set<String>
    }

    private let admin: User
    private var file = File()
    private var history: [File] = []
    private var incidents: [Incident] = []
    /// The users whose elements an incident has ended or kept out, which is drift from then on.
    private var drifting: Set<String> = []
    /// The users whom people have given the flag, and those of them whom nothing has named since.
    private var pilots: (ever: Set<String>, untouched: Set<String>) = ([], [])
    private var script: [String] = []

    init() throws { self.admin = try Acme.start() }

    /// The team of every third seed has no source.
    @Test(arguments: 1...PropertyCases.count(40))
    mutating func anOffStaysAndAllOthersFollowTheFiles(seed: Int) throws {
        var random = SeededGenerator(seed: UInt64(seed))
        let hasSource = seed % 3 != 0
        guard try self.commit(hasSource: hasSource) else { return }
        for _ in 0..<14 {
            switch random.below(9) {
            case 0, 1: try self.beginIncident(&random)
            case 2: try self.endIncident(mayUndo: hasSource, &random)
            case 3: try self.addPilot(&random)
            default:
                if random.isOne(in: 5), let earlier = self.history.popLast() {
                    self.file = earlier
                } else {
                    self.history.append(self.file)
                    self.file.edit(&random)
                }
                guard try self.commit(hasSource: hasSource) else { return }
            }
            let served = try self.served()
            let names = self.incidents.map(\.name)
            if !self.incidents.isEmpty {
                let locked = Self.users(self.file.locks)
                self.drifting.formUnion(
                    locked.union(Self.users(self.file.named.intersection(names)))
                )
            }
            self.pilots.untouched.subtract(Self.users(self.file.named.union(names)))
            let others = self.file.served.union(hasSource ? self.pilots.untouched : [])
                .subtracting(Self.users(names)).subtracting(self.drifting)
            guard
                self.holds(
                    served.isDisjoint(with: self.incidents.flatMap(\.stopped)),
                    "an off has ended: \(served)"
                ),
                self.holds(
                    served.isSubset(of: self.file.served.union(self.pilots.ever)),
                    "too many: \(served)"
                ),
                self.holds(served.isSuperset(of: others), "too few: \(served)")
            else { return }
        }
    }

    private func holds(_ condition: Bool, _ fault: @autoclosure () -> String) -> Bool {
        if !condition { Issue.record("\(fault())\n\(self.script.joined(separator: "\n"))") }
        return condition
    }

    private mutating func commit(hasSource: Bool) throws -> Bool {
        self.script.append("commit \(hasSource ? "with a source " : "")\(self.file)")
        let command =
            "apply -f - --prune -o json \(hasSource ? "--source git" : "")"
        let first = try self.admin.outcome(command, input: self.file.text)
        guard self.holds(first.status == 0, first.error) else { return false }
        let second = try self.admin.command(command, input: self.file.text).json
        return self.holds(
            second["state"] == "unchanged",
            "a repetition changes \(second["applied"].each("differences"))"
        )
    }

    /// - Returns: `nil` if it is refused.
    private mutating func attempt(_ command: String) throws -> JSON? {
        let outcome = try self.admin.outcome("\(command) -o json")
        self.script.append(command + (outcome.status == 0 ? "" : " (\(outcome.error))"))
        return outcome.status == 0 ? try JSON(parsing: outcome.output) : nil
    }

    private mutating func addPilot(_ random: inout SeededGenerator) throws {
        let name = random.pick(Self.people)[random.below(2)]
        let users = Self.users([name])
        guard users.isDisjoint(with: Self.users(self.incidents.map(\.name))),
            try self.attempt("flag on pay --\(Self.kind(of: name)) \(name)") != nil
        else { return }
        self.pilots.ever.formUnion(users)
        self.pilots.untouched.formUnion(users)
    }

    private mutating func beginIncident(_ random: inout SeededGenerator) throws {
        let name = random.pick(random.pick(Self.people))
        guard !self.incidents.contains(where: { $0.name == name }) else { return }
        let kind = Self.kind(of: name)
        let isOverride = kind != "role" && random.isOne(in: 3)
        let off = "off\(self.file.names[2])"
        let command =
            isOverride
            ? "override set pay \(off) --for \(kind)=\(name)" : "off pay --\(kind) \(name)"
        guard let answer = try self.attempt("flag \(command)") else { return }
        // Named users and companies stay against a wider "off", which shows only when the others have ended.
        let named = Self.users(self.file.named).union(self.pilots.ever)
        let hidden =
            kind == "user" ? [] : Self.users(self.incidents.map(\.name)).intersection(named)
        self.incidents.append(
            Incident(
                name: name,
                isOverride: isOverride,
                id: answer[isOverride ? "revision" : "id"],
                stopped: try Self.users([name]).subtracting(self.served()).subtracting(hidden)
            )
        )
    }

    private mutating func endIncident(mayUndo: Bool, _ random: inout SeededGenerator) throws {
        guard !self.incidents.isEmpty else { return }
        let index = random.below(self.incidents.count)
        let (name, kind) = (self.incidents[index].name, Self.kind(of: self.incidents[index].name))
        let command =
            mayUndo && random.isOne(in: 2)
            ? "undo \(self.incidents[index].id)"
            : self.incidents[index].isOverride
                ? "flag override remove pay --for \(kind)=\(name)"
                : "flag remove-exception pay --\(kind) \(name)"
        guard try self.attempt(command) != nil else { return }
        self.incidents.remove(at: index)
    }

    private func served() throws -> Set<String> {
        let served = try Self.people.filter { person in
            let context = zip(Self.kinds, person).map { "--\($0) \($1)" }.joined(separator: " ")
            return try self.admin.run("evaluate pay \(context)")["value"] == true
        }
        return Set(served.map { $0[0] })
    }
}
