import ClusterTestKit
import Testing
import VirtualCluster

/// A repository with three flags, and the job that applies it.
struct Repository {
    let user: User
    var options = ""
    var flags: [String: JSON] = [
        "host": Repository.host("good"), "sale": ["target_plans": ["STAFF"]], "other": [:],
    ]
    var more: JSON = [:]

    static func host(_ value: JSON) -> JSON {
        ["variations": [["name": "a", "value": value], ["name": "b", "value": "none"]]]
    }

    var file: JSON {
        let state: JSON = ["enabled": true, "status": "active", "rollout_percentage": 100]
        let flags = self.flags.sorted { $0.key < $1.key }.map {
            state.merging($1).merging(["key": "\($0)"])
        }
        return self.more.merging(["ignore": ["state"], "flags": JSON(flags)])
    }

    @discardableResult
    func run(_ command: String = "apply", status: Int32 = 0) throws -> User.Outcome {
        try self.user.command(
            "\(command) -f - \(self.options)",
            input: self.file.description,
            status: status
        )
    }

    /// Replaces the fields of a flag, and applies the file.
    @discardableResult
    mutating func merge(_ key: String, _ fields: JSON?, _ options: String = "") throws -> JSON {
        self.flags[key] = fields
        return try self.run("apply \(options)").json
    }
}

struct DriftTests {
    enum Job: CaseIterable {
        case unnamed, named
        /// The command line compares the files of several organizations itself.
        case local

        func start() throws -> Repository {
            var git = Repository(
                user: try Acme.start(),
                options: self == .named ? "--source git" : ""
            )
            if self == .local {
                git.more = ["organizations": [["id": "globex", "name": "Globex"]]]
            }
            try git.run()
            return git
        }
    }

    @Test(arguments: Job.allCases) func anUnrelatedMergeKeepsARollback(job: Job) throws {
        var git = try job.start()
        let good = try git.user.flag("host")["revision"]
        try git.merge("host", Repository.host("broken"))
        try git.user.updateFlag("host", Repository.host("attempt"))
        let rollback = try git.user.run("flag rollback host --to \(good)")["revision"]
        let answer = try git.merge("other", ["description": "two"])
        #expect(answer["applied"].each("subject") == ["other"])
        #expect(
            try answer["drift"].single().values(of: "subject", "fields", "cause", "revision") == [
                "host", ["variations"], "rollback", rollback,
            ]
        )
        #expect(try git.run("diff").json["drift"] == answer["drift"])
        #expect(
            try git.run("apply --overwrite --dry-run").json["applied"].each("subject") == ["host"]
        )
        try git.merge("host", Repository.host("fixed"))
        #expect(try git.user.flag("host")["variations"][0]["value"] == "fixed")
    }

    @Test(arguments: Job.allCases) func anUnrelatedMergeKeepsAnUndo(job: Job) throws {
        var git = try job.start()
        git.more = git.more.merging([
            "segments": [["key": "beta", "included": ["ana"]]],
            "companies": [["id": "one", "name": "One"]],
        ])
        try git.run()
        git.more = git.more.merging([
            "segments": [["key": "beta", "included": ["ana", "luis"]], ["key": "vip"]],
            "companies": [["id": "one", "name": "Uno"]],
        ])
        git.flags["new"] = [:]
        let rules: JSON = [
            [
                "id": "r", "clauses": [["operator": "segment", "values": ["vip"]]],
                "serve": ["variation": "on"],
            ]
        ]
        let set = try git.merge("sale", ["rules": rules])["change_set"]
        try git.user.run("undo \(set)")
        let answer = try git.merge("other", ["description": "two"])
        #expect(answer["applied"].each("subject") == ["other"])
        #expect(answer["drift"].each("subject") == ["one", "new", "sale", "beta", "vip"])
        #expect(answer["drift"].array.allSatisfy { $0["cause"] == "rollback" })
        #expect(try git.run("apply --overwrite").json["applied"].array.count == 5)
    }

    @Test(arguments: Job.allCases) func anUnrelatedMergeLaunchesNothingEarly(job: Job) throws {
        var git = try job.start()
        git.flags["new"] = [:]
        git.flags["host"] = .none
        let set = try git.merge("sale", ["target_plans": ["STAFF", "FREE"]], "--prune --at 30d")[
            "change_set"
        ]
        #expect(try git.run("apply --prune --at 30d").json["change_set"] == set)
        let answer = try git.merge("other", ["description": "two"], "--prune")
        #expect(answer["applied"].each("subject") == ["other"])
        #expect(answer["drift"].each("revision") == [set, set, set])
        #expect(answer["warnings"].array.count == 3)
        #expect(try git.user.changeSet(set)["change_set"]["state"] == "scheduled")
    }

    @Test(arguments: Job.allCases) func aRevertRestoresAPrunedFlag(job: Job) throws {
        var git = try job.start()
        try git.merge("other", .none, "--prune")
        try git.merge("other", ["description": "back"], "--prune")
        #expect(
            try git.user.flag("other").values(of: "archived", "enabled", "description") == [
                false, true, "back",
            ]
        )
    }

    @Test(arguments: Job.allCases) func editsOfFlagsThatPeopleArchivedAreRefused(job: Job) throws {
        var git = try job.start()
        for key in ["other", "sale"] {
            try git.user.run("flag archive \(key)")
            git.flags[key] = ["description": "edited"]
        }
        let error = try git.run(status: 2).error
        #expect(error.contains("unarchive other -e") && error.contains("unarchive sale -e"))
    }

    @Test func anExportAfterAnUndoCanRepeatTheChange() throws {
        let admin = try Acme.startWithPay()
        try admin.run("undo \(try admin.updateFlag("pay", ["rollout_percentage": 50])["revision"])")
        let export = try admin.run("export")
        let file = export.merging([
            "flags": [export["flags"][0].merging(["rollout_percentage": 50])]
        ])
        #expect(try admin.command("apply -f -", input: file.description).json["state"] == "applied")
    }

    @Test func aRepeatedImportKeepsAnUndoUnlessItOverwrites() throws {
        let admin = try Acme.start()
        func send(_ isEnabled: JSON, _ query: String = "") throws -> JSON {
            let file: JSON = [
                "version": 2,
                "features": [
                    ["name": "moved", "enabled": isEnabled, "strategies": [["name": "default"]]]
                ],
            ]
            return try admin.send("POST", "\(Acme.production)/apply?from=unleash\(query)", file)
        }
        _ = try send(false)
        try admin.run("undo \(try send(true)["id"])")
        #expect(try send(true)["state"] == "unchanged")
        #expect(try send(true, "&overwrite=true&inclusive_coverage=false")["state"] == "applied")
    }

    @Test func refusalsOfPipelinesNameTheCure() throws {
        let admin = try Job.unnamed.start().user
        try admin.run("flag override set sale on --for company=bigbank")
        let release = Repository(user: try admin.pipeline("release"))
        #expect(try release.run(status: 4).error.contains("ignore: [overrides]"))
        let read = Repository(user: try admin.pipeline("read"))
        #expect(
            try read.run("apply --dry-run --propose", status: 4).error.contains("scope prepare")
        )
    }
}

extension User {
    /// A token of production with one scope.
    func pipeline(_ scope: String) throws -> User {
        try self.createToken(
            "ci-\(scope)",
            role: "release_manager",
            ["environment": "production", "scopes": ["\(scope)"]]
        )
    }
}
