import ClusterTestKit
import Testing
import VirtualCluster

/// Served values decide on the role and the approvals, whatever the status of a flag.
struct ServedValueTests {
    private static func limit(on: JSON = 99, off: JSON) -> JSON {
        ["variations": [["name": "high", "value": on], ["name": "low", "value": off]]]
    }

    private static let changes: [(String, String, JSON?)] = [
        ("PATCH", "/soon", ["off_variation": "on"]),
        ("PATCH", "/limit", limit(off: 0)),
        ("POST", "/limit/archive", nil),
        ("POST", "", ["key": "inverted", "off_variation": "on"]),
    ]

    private static func start() throws -> (admin: User, developer: User) {
        let admin = try Acme.start()
        let developer = try admin.addMember("dan", role: "developer")
        try admin.requireApproval()
        try developer.send("POST", Acme.flags, ["key": "soon"])
        try developer.send("POST", Acme.flags, Self.limit(off: 10).merging(["key": "limit"]))
        return (admin, developer)
    }

    @Test(arguments: changes)
    func theValueOfADraftNeedsAReleaseManagerAndAnApproval(
        method: String,
        path: String,
        body: JSON?
    ) throws {
        let (admin, developer) = try Self.start()
        let ana = try admin.addMember("ana")
        let address = Acme.flags + path
        #expect(
            try developer.request(method, address, body).problem(403).contains("release_manager")
        )
        #expect(try ana.request(method, address, body).json(status: 409)["needs_approval"] == true)
        #expect(
            try ana.send(method, "\(address)?proposal&dry_run", body)["rights"].each("permission")
                == ["release"]
        )
        let id = try ana.send(method, "\(address)?proposal", body)["proposal"]
        try admin.addMember("ben").run("proposal approve \(id)")
        #expect(
            try admin.get("\(Acme.production)/proposals?include_finished=true")["proposals"].each(
                "state"
            ) == ["applied"]
        )
    }

    @Test func aDeveloperPreparesWhatNobodyGetsYet() throws {
        let (_, developer) = try Self.start()
        try developer.updateFlag(
            "limit",
            Self.limit(on: 500, off: 10).merging(["rollout_percentage": 100])
        )
        #expect(
            try developer.send("POST", "\(Acme.flags)/soon/archive")["effects"].each("kind") == [
                "change"
            ]
        )
    }

    @Test func aRollbackOfAFlagFromFlagdServesItsVariantOff() throws {
        let admin = try Acme.start()
        let flag: JSON = [
            "state": "ENABLED", "variants": ["off": "old", "on": "new"], "defaultVariant": "on",
        ]
        try admin.send("POST", "\(Acme.production)/apply?from=flagd", ["flags": ["text": flag]])
        #expect(try admin.run("evaluate text --user ana")["value"] == "new")
        try admin.run("flag emergency-rollback text --reason errors")
        #expect(try admin.run("evaluate text --user ana")["value"] == "old")
    }

    @Test func aRestoreNamesWhatItLeavesOut() throws {
        let admin = try Acme.start()
        let revision = try admin.createFlag("pay")["revision"]
        try admin.send(
            "PUT",
            "\(Acme.flags)/pay/overrides",
            ["level": "company", "subject": "bank", "variation": "off", "locked": true]
        )
        let path = "\(Acme.flags)/pay/restore"
        let answer = try admin.addMember("ana").send("POST", path, ["revision": revision])
        #expect(
            answer["warnings"] == [
                "not restored: flag pay still differs from revision \(revision) in overrides"
            ]
        )
        #expect(try admin.send("POST", path, ["revision": revision])["warnings"] == .null)
    }

    @Test func theInboxOmitsProposalsOfThePersonWhoMadeTheToken() throws {
        let admin = try Acme.startWithPay()
        let ben = try admin.addMember("ben")
        try admin.send("PATCH", "\(Acme.flags)/pay?proposal", ["enabled": false])
        let id = try admin.addMember("ana").send(
            "PATCH",
            "\(Acme.flags)/pay?proposal",
            ["rollout_percentage": 5]
        )["proposal"]
        #expect(try ben.get("\(Acme.path)/inbox")["proposals"].each("id") == [id])
    }

    @Test func aMemberHasNoTwinInAnotherLetterCase() throws {
        let admin = try Acme.start()
        try admin.run("member put Dana@corp.example --role organization_admin")
        try admin.run("member put dana@corp.example --role viewer")
        #expect(try admin.run("member list")["members"].each("name") == ["Dana@corp.example"])
    }
}
