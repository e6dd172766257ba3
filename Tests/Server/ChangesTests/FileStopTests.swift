import ClusterTestKit
import Testing
import VirtualCluster

/// No file ends an "off" that a person has made.
struct FileStopTests {
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    /// Applies a flag that is on for testers and plan A.
    @discardableResult
    private func apply(
        _ options: String = "",
        testers: String = "qa1",
        rules: String = "'plan in A'",
        more: String = "",
        overrides: String = ""
    ) throws -> JSON {
        let file = """
            flags:
              - key: pay
                enabled: true
                status: active
                rollout_percentage: 0
                targets: [{variation: 'on', values: [\(testers)]}\(more)]
                rules: [\(rules)]
                overrides: [\(overrides)]
            """
        return try self.admin.command("apply -f - \(options) -o json", input: file).json
    }

    private func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate pay \($0)")["value"] == true }
    }

    private static let stops = [
        "off pay", "pause pay", "off pay --user ana", "off pay --company bank",
        "off pay --role GUEST", "override set pay off --for company=bank",
    ]
    private static let stopped = "--user ana --company bank --role GUEST --plan A"

    @Test(arguments: Self.stops, ["", "--source git"])
    func anUnchangedFileLeavesIt(stop: String, options: String) throws {
        try self.apply(options)
        try self.admin.run("flag \(stop)")
        let answer = try self.apply(options)
        #expect(answer["state"] == "unchanged" && answer["drift"].each("subject") == ["pay"])
        #expect(try self.served(Self.stopped) == [false])
        try self.apply("\(options) --overwrite")
        #expect(try self.served(Self.stopped) == [true])
    }

    @Test(arguments: Self.stops.dropFirst(2), ["", "--source git"])
    func theOtherEditsOfItsListAreWritten(stop: String, options: String) throws {
        try self.apply(options)
        try self.admin.run("flag \(stop)")
        let edit = { try self.apply(options, testers: "qa1, qa2", rules: "'plan in A, B'") }
        #expect(try edit()["drift"].each("subject").array.contains("pay"))
        #expect(
            try self.served(Self.stopped, "--user qa2", "--user eva --plan B") == [
                false, true, true,
            ]
        )
        #expect(try edit()["state"] == "unchanged")
    }

    @Test(
        arguments: Self.stops.dropFirst(2) + [
            "off pay --plan A", "override set pay off --for plan=A",
        ],
        ["", "--source git"]
    )
    func newListsGoBehindIt(stop: String, options: String) throws {
        try self.apply(options)
        try self.admin.run("flag \(stop)")
        let edit = {
            try self.apply(
                options,
                more: ", {variation: 'on', attribute: company, values: [bank, shop]}",
                overrides: "{level: user, subject: ana, variation: 'on'}"
            )
        }
        _ = try edit()
        #expect(try self.served(Self.stopped, "--user eva --company shop") == [false, true])
        #expect(try edit()["state"] == "unchanged")
    }

    @Test(arguments: ["", "--source git"])
    func aFileEndsItsOwnExceptionsBesideThoseOfPeople(options: String) throws {
        try self.apply(
            options,
            rules: "'role in GUEST -> off', 'plan in A'",
            more: ", {variation: 'off', attribute: company, values: [shop]}"
        )
        try self.admin.run("flag off pay --company bank")
        try self.apply(options)
        let users = ["--company bank", "--company shop", "--role GUEST"]
        #expect(
            try users.flatMap { try self.served("--user u --plan A \($0)") } == [false, true, true]
        )
    }

    @Test func onlyAnExportThatHadTheStopEndsIt() throws {
        try self.apply()
        let early = try self.admin.output("export -o table")
        let stop = try self.admin.run("flag off pay")["revision"]
        let drift = try self.admin.command("apply -f - -o json", input: early).json["drift"]
            .single()
        #expect(drift["cause"] == "turned_off" && drift["revision"] == stop)
        let export = try self.admin.output("export -o table")
        _ = try self.admin.command(
            "apply -f -",
            input: export.replacing("enabled: false", with: "enabled: true")
        )
        #expect(try self.served(Self.stopped) == [true])
    }
}
