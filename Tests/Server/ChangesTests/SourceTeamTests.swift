import ClusterTestKit
import PropertyTestKit
import SizeTestKit
import Testing
import VirtualCluster

/// Git and a colleague edit one flag, whose exceptions move lists and audiences to its rules.
struct SourceTeamTests {
    private let admin: User
    private let git: User

    init() throws {
        self.admin = try Acme.start()
        self.git = try self.admin.addMember("luis")
    }

    @discardableResult
    private func commit(_ on: Set<String>, _ options: String = "--source git") throws -> JSON {
        var file = FlagFile()
        for name in on.sorted() { file.add(name) }
        return try self.commit(file, options)
    }

    @discardableResult
    private func commit(_ file: FlagFile, _ options: String = "--source git") throws -> JSON {
        let text = (["flags": [JSON(file.fields)]] as JSON).description
        return try self.git.command("apply -f - \(options) -o json", input: text).json
    }

    private func export() throws -> FlagFile {
        FlagFile(fields: try self.git.command("export -o json").json["flags"].single().members)
    }

    /// The value for a user who has only one thing, such as the company `company1`, and perhaps a region.
    private func isOn(_ name: String, in region: String = "DE") throws -> Bool {
        try self.admin.run(
            "evaluate pay --user u --\(name.dropLast()) \(name) --user-region \(region)"
        )["value"] == true
    }

    @Test func aRevertEndsAnOverrideBehindAnException() throws {
        try self.commit([])
        try self.admin.run("flag off pay --region MX")
        try self.commit(["plan1"])
        #expect(try self.isOn("plan1") && !self.isOn("plan1", in: "MX"))
        try self.commit([])
        #expect(try !self.isOn("plan1"))
    }

    @Test(arguments: ["--source git", ""]) func anUndoBehindAnExceptionStays(source: String) throws
    {
        try self.commit(["company1"], source)
        let id = try self.commit(["company1", "company2"], source)["change_set"]
        try self.admin.run("flag off pay --region MX")
        try self.admin.run("undo \(id) --yes")
        try self.commit(["company1", "company2"], source)
        #expect(
            try self.isOn("company1") && !self.isOn("company2") && !self.isOn("company1", in: "MX")
        )
        guard !source.isEmpty else { return }
        try self.commit(["company1", "company2", "company3"])
        #expect(
            try self.isOn("company3") && !self.isOn("company2") && !self.isOn("company3", in: "MX")
        )
    }

    @Test func aRuleForTheUsersOfAGroupEndsNoOtherGroup() throws {
        try self.commit([])
        try self.admin.run("flag on pay 1% --role role1")
        try self.admin.run("flag on pay --plan plan1")
        #expect(try self.commit(["role1"])["warnings"].description.contains("both the files and"))
        #expect(try self.isOn("role1") && self.isOn("plan1"))
    }

    @Test(arguments: ["company1", "plan1"], [false, true])
    func aRevertCancelsALaunchBehindAnException(name: String, isRemoval: Bool) throws {
        let (present, later): (Set<String>, Set<String>) = isRemoval ? ([name], []) : ([], [name])
        try self.commit(present)
        try self.admin.run("flag off pay --region MX")
        try self.commit(later, "--source git --at 1h")
        try self.commit(present)
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.isOn(name) == isRemoval && !self.isOn(name, in: "MX"))
    }

    @Test(arguments: ["--source git", ""]) func ignoredRulesKeepTheirPlace(source: String) throws {
        var file = FlagFile()
        file.fields["ignore"] = ["rules"]
        file.add("company1")
        try self.commit(file, source)
        try self.admin.run("flag off pay --region MX")
        #expect(try self.commit(file, source)["state"] == "unchanged")
        file.remove("company1")
        file.add("company2")
        try self.commit(file, source)
        #expect(try !self.isOn("company1") && self.isOn("company2"))
        #expect(try !self.isOn("company2", in: "MX"))
    }

    @Test(arguments: ["--source git", ""], ["targets": "company1", "overrides": "plan1"])
    func anIgnoredListStaysBehindAnException(source: String, list: (String, String)) throws {
        var file = FlagFile()
        file.add(list.1)
        try self.commit(file, source)
        try self.admin.run("flag off pay --region MX")
        file.remove(list.1)
        file.add("role1")
        file.fields["ignore"] = ["\(list.0)"]
        try self.commit(file, source)
        #expect(try self.isOn(list.1) && self.isOn("role1") && !self.isOn(list.1, in: "MX"))
        #expect(try self.commit(file, source)["state"] == "unchanged")
    }

    @Test(arguments: [100, 40], [0, 5, 70])
    func aRolloutIsTheShareOfTheGroupInTheFile(first: Int, second: Int) throws {
        var file = FlagFile()
        file.fields["target_plans"] = ["PRO"]
        file.fields["rollout_percentage"] = JSON(integerLiteral: first)
        try self.commit(file)
        try self.admin.run("flag on pay 10% --role QA")
        let count = { (user: String) in
            try (0..<40).count {
                try self.admin.run("evaluate pay --user u\($0) \(user)")["value"] == true
            }
        }
        let theirs = try count("--role QA")
        file.fields["rollout_percentage"] = JSON(integerLiteral: second)
        #expect(try !self.commit(file)["warnings"].description.contains("both the files"))
        let own = try count("--plan PRO")
        #expect(try count("--role QA") == theirs)
        #expect(try self.commit(file)["state"] == "unchanged")
        try self.commit(file, "--source git --overwrite")
        #expect(try count("--plan PRO") == own)
    }

    @Test func anAmendedScheduleNamesTheUsersWhoGain() throws {
        try self.commit([])
        try self.commit(["company1", "role1"], "--source git --at 1h")
        let warnings = try self.commit(["company1"])["warnings"].array.map(\.string)
        #expect(
            warnings.contains { $0.hasPrefix("with change set") && $0.contains("get flag pay") }
        )
    }

    @Test func anAudienceBesideIgnoredOverridesStaysOne() throws {
        var file = FlagFile()
        file.fields.merge([
            "target_plans": ["plan1"], "rollout_percentage": 100, "ignore": ["overrides"],
        ]) { $1 }
        try self.commit(file)
        try self.admin.run("flag override set pay on --for plan=plan1")
        try self.admin.run("flag off pay --region MX")
        file.fields["target_plans"] = ["plan1", "plan2"]
        try self.commit(file)
        #expect(try self.isOn("plan2") && !self.isOn("plan3") && !self.isOn("plan1", in: "MX"))
    }

    @Test func aComparisonHasTheWarningsInItsJSON() throws {
        try self.commit([])
        try self.admin.run("flag off pay")
        let file = "flags: [{key: pay, enabled: true, status: active}]"
        let warnings = try ["diff", "apply"].map {
            try self.git.outcome("\($0) -f - -o json", input: file).json["warnings"]
        }
        #expect(warnings[0] == warnings[1] && warnings[0].array.count == 1)
    }

    /// The number of 30 users who get the flag.
    private func count(_ options: String) throws -> Int {
        try (0..<30).count {
            try self.admin.run("evaluate pay --user u\($0) \(options)")["value"] == true
        }
    }

    @Test(
        arguments: [
            "--role QA", "10% --role QA", "--plan C", "10% --plan C", "--if os=ios",
            "30% --everybody",
        ],
        [(["A"], 100), (["A"], 40), ([], 0)] as [([String], Int)]
    )
    func theGroupOfTheFilesIsOneAmongThoseOfOthers(
        command: String,
        first: (plans: [String], share: Int)
    ) throws {
        let commit = { (plans: [String], share: Int) in
            var file = FlagFile()
            file.fields["target_plans"] = JSON(plans.map { "\($0)" })
            file.fields["rollout_percentage"] = JSON(integerLiteral: share)
            try self.commit(file)
        }
        let users = ["--plan A", "--plan B", "--plan D", "--plan C --role QA --attribute os=ios"]
        try commit(first.plans, first.share)
        try self.admin.run("flag on pay \(command)")
        let start = try users.map(self.count)
        // The rollout of a flag for everybody is one value, which the files change like any other.
        guard !first.plans.isEmpty || !command.hasSuffix("everybody") else { return }
        let theirs = [start[2], start[2], start[2], start[3]]
        for (plans, share) in [
            (["A", "B"], 100), (["A"], 0), (["B"], 100), ([], 100), (first.plans, first.share),
        ] {
            guard !plans.isEmpty || share == 0 || !command.hasSuffix("everybody") else { continue }
            try commit(plans, share)
            let expected = zip(["A", "B", "D", "C"], theirs).map { plan, count in
                share == 100 && (plans.isEmpty || plans.contains(plan)) ? 30 : count
            }
            let isRevert = plans == first.plans && share == first.share
            #expect(try users.map(self.count) == (isRevert ? start : expected), "\(plans) \(share)")
        }
    }

    @Test(
        arguments: [
            ("--plan A", [], 25, [100, 25]), ("--plan A", ["A", "B"], 25, [100, 25]),
            ("--plan A", ["B"], 25, [0, 25]),
            ("25% --everybody", ["A"], 100, [100, 25]), ("25% --plan A,B", ["A"], 100, [100, 25]),
            ("25% --plan A,B", ["A"], 0, [0, 0]),
        ] as [(String, [String], Int, [Int])]
    )
    func noUsersOfOneSideGetTheLargerShareOfTheOther(
        command: String,
        plans: [String],
        share: Int,
        shares: [Int]
    ) throws {
        var file = FlagFile()
        file.fields.merge(["target_plans": ["A"], "rollout_percentage": 25]) { $1 }
        try self.commit(file)
        let counts = [0: 0, 25: try self.count("--plan A"), 100: 30]
        try self.admin.run("flag on pay \(command)")
        file.fields["target_plans"] = JSON(plans.map { "\($0)" })
        file.fields["rollout_percentage"] = JSON(integerLiteral: share)
        try self.commit(file)
        #expect(try ["--plan A", "--plan B"].map(self.count) == shares.map { counts[$0] })
    }

    @Test func aMergedScheduleDoesNotComeEarly() throws {
        var file = FlagFile()
        file.fields.merge(["target_plans": ["A"], "rollout_percentage": 100, "ignore": ["state"]]) {
            $1
        }
        try self.commit(file, "")
        try self.admin.run("flag on pay --if os=ios")
        try self.commit(file, "--at 1h")
        try self.admin.run("flag rollout pay 50")
        #expect(try self.commit(file, "")["drift"].each("cause") == ["scheduled"])
        #expect(try self.count("--attribute os=ios") == 30)
    }

    @Test(arguments: [[], ["B"]] as [JSON]) func theFilesNarrowTheirAudienceToAPilot(
        plans: JSON
    ) throws {
        var file = FlagFile()
        file.fields.merge(["target_plans": plans, "rollout_percentage": 80, "ignore": ["state"]]) {
            $1
        }
        try self.commit(file)
        try self.admin.run("flag on pay --plan A")
        file.fields["target_plans"] = ["A"]
        try self.commit(file)
        #expect(try ["--plan A", "--plan B"].map(self.count) == [30, 0])
    }

    @Test func anIgnoredRolloutWidensNoPilot() throws {
        var file = FlagFile()
        file.fields.merge(["target_plans": ["A"], "rollout_percentage": 20, "ignore": ["state"]]) {
            $1
        }
        try self.commit(file)
        let count = try self.count("--plan A")
        try self.admin.run("flag update pay --target-plans A,B")
        try self.admin.run("flag on pay --plan A")
        file.fields["target_plans"] = ["A", "C"]
        try self.commit(file)
        #expect(try ["--plan A", "--plan B", "--plan C"].map(self.count) == [30, count, count])
    }

    @Test func anAudienceLimitsNoIgnoredGroup() throws {
        var file = FlagFile()
        file.fields.merge(["target_plans": ["A"], "rollout_percentage": 25, "ignore": ["rules"]]) {
            $1
        }
        try self.commit(file)
        try self.admin.run("flag on pay --plan C")
        let count = try self.count("--plan A")
        for plans in [["A", "B"], ["A"]] as [JSON] {
            file.fields["target_plans"] = plans
            try self.commit(file)
            #expect(
                try ["--plan B", "--plan C"].map(self.count) == [plans == ["A"] ? 0 : count, 30]
            )
        }
    }

    @Test func aComparisonNamesTheUsersWhoGain() throws {
        try self.commit([])
        let file = "flags: [{key: pay, enabled: true, status: active, rollout_percentage: 100}]"
        for form in ["-o table", "-o json", "--markdown"] {
            #expect(
                try self.git.outcome("diff -f - \(form)", input: file).output.contains(
                    "all users get flag pay"
                )
            )
        }
    }

    @Test func theGroupOfTheFilesFollowsTheirVariation() throws {
        var file = FlagFile()
        let variations = JSON(["a", "b", "c"].map { ["name": $0, "value": $0] } as [JSON])
        file.fields.merge([
            "target_plans": ["A"], "rollout_percentage": 100, "variations": variations,
            "on_variation": "a", "off_variation": "c",
        ]) { $1 }
        try self.commit(file)
        try self.admin.run("flag on pay 10% --plan B")
        file.fields["on_variation"] = "b"
        try self.commit(file)
        #expect(try self.admin.run("evaluate pay --user u --plan A")["value"] == "b")
    }

    @Test func anIgnoredRolloutGivesNoGroupTheShareOfAnother() throws {
        var file = FlagFile()
        file.fields.merge(["target_plans": ["A"], "ignore": ["state"]]) { $1 }
        try self.commit(file, "")
        try self.admin.run("flag on pay 100%")
        try self.admin.run("flag on pay 10% --plan B")
        #expect(try self.commit(file, "")["state"] == "unchanged" && self.count("--plan A") == 30)
    }

    @Test func aFirstGroupLimitsNoRuleOfTheFiles() throws {
        try self.commit([])
        try self.admin.run("flag on pay --plan plan1")
        try self.commit(["role1"])
        #expect(try self.isOn("role1") && self.isOn("plan1") && !self.isOn("plan2"))
    }

    @Test(arguments: ["--source git", ""]) func ignoredGroupsKeepTheirUsers(source: String) throws {
        var file = FlagFile()
        file.fields["ignore"] = ["rules"]
        file.add("company1")
        try self.commit(file, source)
        for command in ["on pay --role role1", "on pay 10% --plan plan1", "off pay --region MX"] {
            try self.admin.run("flag \(command)")
        }
        file.fields["rollout_percentage"] = 100
        file.add("company2")
        try self.commit(file, source)
        #expect(try self.isOn("company2") && self.isOn("role1") && !self.isOn("plan2"))
    }

    @Test func aRuleAndARolloutArriveTogetherBesideOtherGroups() throws {
        var file = FlagFile()
        try self.commit(file)
        try self.admin.run("flag on pay 10% --plan A")
        try self.admin.run("flag on pay --role QA")
        file.fields["rollout_percentage"] = 60
        file.add("role1")
        let share = try self.count("--plan A")
        try self.commit(file)
        #expect(try self.admin.flag("pay")["rollout_percentage"] == 60 && self.isOn("role1"))
        #expect(try self.count("--plan A") == self.count("") && self.count("") > share)
    }

    /// The team of every third seed leaves the rules to people, and that of the next puts exports into git.
    @Test(arguments: TestSize.sample(Array(1...300) as [UInt64]))
    func eachElementIsAsItsLastEditLeftIt(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let (ignoresRules, exports) = (seed % 3 == 0, seed % 3 == 1)
        let names = { (numbers: [Int]) in
            ["company", "plan", "role"].flatMap { kind in numbers.map { "\(kind)\($0)" } }
        }
        let (own, theirs) = (names([1, 2]).dropLast(ignoresRules ? 2 : 0), names([3]))
        var file = FlagFile()
        if ignoresRules { file.fields["ignore"] = ["rules"] }
        var on: Set<String> = []
        // For each stopped region, the names that git has put before its exception on purpose.
        var stopped: [String: Set<String>] = [:]
        var last: (id: JSON, name: String)?
        var script: [String] = []
        let run = { (command: String) in
            script.append(command)
            try self.admin.run(command)
        }
        try self.commit(file)
        for _ in 0..<14 {
            let name = try #require(own.randomElement(using: &random))
            let region = try #require(["MX", "AR"].randomElement(using: &random))
            switch Int.random(in: 0..<14, using: &random) {
            case 0..<5:
                if exports, Bool.random(using: &random) {
                    script.append("export, and at once")
                    let export = try self.export()
                    // An edit that restores the last files is none.
                    if export.has(name) == file.has(name) { file = export }
                }
                guard file.takes(name) else { continue }
                let adds = !file.has(name)
                if adds { file.add(name) } else { file.remove(name) }
                script.append("\(adds ? "add" : "remove") \(name)")
                let id = try self.commit(file)["change_set"]
                last = on.contains(name) == adds ? nil : (id, name)
                on = adds ? on.union([name]) : on.subtracting([name])
                for region in stopped.keys where file.has(region) { stopped[region]?.insert(name) }
            case 5:
                guard let (id, name) = last.take() else { continue }
                try run("undo \(id) --yes")
                on.formSymmetricDifference([name])
            case 6, 7:
                try run("flag off pay --region \(region)")
                stopped[region] = []
            case 8:
                guard stopped.removeValue(forKey: region) != nil else { continue }
                try run("flag on pay --region \(region)")
            case 9, 10:
                guard exports else { continue }
                script.append("export")
                file = try self.export()
                #expect(try self.commit(file)["state"] == "unchanged", "\(script)")
            case 11:
                guard file.takes(name) else { continue }
                var later = file
                if file.has(name) { later.remove(name) } else { later.add(name) }
                script.append("schedule and revert \(name)")
                try self.commit(later, "--source git --at 1h")
                try self.commit(file)
                self.admin.cluster.skip(.seconds(3_601))
                guard on.contains(name) != file.has(name) else { break }
                // The files had differed, and so have changed the element twice.
                (on, last) = (try self.isOn(name) ? on.union([name]) : on.subtracting([name]), nil)
            default:
                let name = try #require(theirs.randomElement(using: &random))
                try run("flag on pay --\(name.dropLast()) \(name)")
                on.insert(name)
            }
            try #require(try Set((own + theirs).filter { try self.isOn($0) }) == on, "\(script)")
            let passing = try stopped.flatMap { region, known in
                try own.filter { try !known.contains($0) && self.isOn($0, in: region) }
            }
            try #require(passing.isEmpty, "\(script)")
        }
    }
}

/// A flag in git, which is on for companies by a target, for plans by overrides, and for roles by rules.
private struct FlagFile {
    var fields: [String: JSON] = ["key": "pay", "enabled": true, "status": "active"]

    func has(_ name: String) -> Bool { JSON(self.fields).description.contains(name) }

    /// Whether a name would get the flag; the audience of an export limits a new rule.
    func takes(_ name: String) -> Bool {
        !name.hasPrefix("role") || !self.fields.keys.contains { $0.hasPrefix("target_") }
    }

    /// Adds a name such as `company1`; in an export, to the rule that stores the others of its kind.
    mutating func add(_ name: String) {
        let (kind, id): (String, JSON) = (String(name.dropLast()), "\(name)")
        var rules = self.fields["rules"]?.array ?? []
        if let index = rules.firstIndex(where: { $0["id"].string.contains("\(kind)-moved") }) {
            let clause = Self.editing(rules[index]["clauses"][0]) { $0 + [id] }
            rules[index] = rules[index].merging(["clauses": JSON([clause].compactMap(\.self))])
            self.fields["rules"] = JSON(rules)
        } else if kind == "company" {
            let empty: JSON = ["variation": "on", "attribute": "company"]
            let targets = self.fields["targets"]?.array ?? []
            let first = Self.editing(targets.first ?? empty) { $0 + [id] }
            self.fields["targets"] = JSON([first].compactMap(\.self) + targets.dropFirst())
        } else if kind == "plan" {
            let override: JSON = ["level": "plan", "subject": id, "variation": "on"]
            self.fields["overrides"] = JSON((self.fields["overrides"]?.array ?? []) + [override])
        } else {
            self.fields["rules"] = JSON(["\(name): role in \(name)"] + rules)
        }
    }

    mutating func remove(_ name: String) {
        let without = { (list: JSON) in Self.editing(list) { $0.filter { $0.string != name } } }
        self.edit("targets", without)
        self.edit("overrides") { $0["subject"].string == name ? nil : $0 }
        self.edit("rules") { rule in
            guard rule.description.contains(name) else { return rule }
            return without(rule["clauses"][0]).map { rule.merging(["clauses": [$0]]) }
        }
    }

    private mutating func edit(_ field: String, _ item: (JSON) -> JSON?) {
        self.fields[field] = self.fields[field].map { JSON($0.array.compactMap(item)) }
    }

    /// A target or a clause with other values; `nil` if none is left.
    private static func editing(_ list: JSON, _ edit: ([JSON]) -> [JSON]) -> JSON? {
        let values = edit(list["values"].array)
        return values.isEmpty ? nil : list.merging(["values": JSON(values)])
    }
}
