import BanderaClientProtocol
import BanderaTLS
import BanderaWire
import ClusterTestKit
import FlagStore
import Flags
import LocalCluster
import Testing
import VirtualCluster

struct WriteTests {
    private let key = FlagKey("checkout")

    @Test func onlyTheClusterWritesItsOwnCommands() throws {
        let admin = try Acme.start()
        let steering = SteeringCommand(
            environment: Acme.environment,
            flag: self.key,
            experiment: .zero,
            basedOn: .zero
        )
        for command: Command in [
            .tenancy(TenancyCommand(kind: .steer(steering))),
            .advanceRelease(Acme.environment, self.key, release: Revision(1), step: 0),
        ] {
            #expect(try admin.failure(WriteRequest(command: command))?.code == .permissionDenied)
        }
    }

    @Test(arguments: [[:], ["idempotency-key": "1"]])
    func aWriteCannotBeBasedOnAFutureRevision(headers: [String: String]) throws {
        let admin = try Acme.start()
        try admin.createFlag("checkout")
        let all = headers.merging(["if-match": "\"999999\""]) { $1 }
        #expect(
            try admin.request("PATCH", "\(Acme.flags)/checkout", ["name": "x"], headers: all).status
                == 400
        )
    }

    @Test(
        arguments: [
            ("flags/pay/switch", ["on": true]), ("flags/pay/switch", ["on": false]),
            ("segments/pay/add", ["ids": ["luis"]]), ("segments/pay/remove", ["ids": ["ana"]]),
        ] as [(String, JSON)]
    )
    func theChangeSetOfOneObjectChecksItsRevision(path: String, body: JSON) throws {
        let admin = try Acme.start()
        try admin.run("flag create pay --on")
        let last = try admin.run("segment add pay ana")["revision"].string
        let statuses = try ["1", "999999", last].map {
            try admin.request("POST", "\(Acme.production)/\(path)", body, headers: ["if-match": $0])
                .status
        }
        #expect(statuses == [412, 400, 200])
    }

    @Test func anotherChangeSetRefusesARevision() throws {
        let admin = try Acme.start()
        let last = try admin.run("flag create pay")["revision"].string
        let path = "/api/v1/organizations/acme/change-sets/\(last)/undo"
        let answer = try admin.request("POST", path, [:], headers: ["if-match": last])
        #expect(answer.status == 400 && answer.text.contains("takes no If-Match"))
    }

    @Test(
        arguments: [
            ("PUT", "saved-metrics/orders", ["definition": "sum(order)"]),
            ("POST", "tokens", ["id": "script", "role": "viewer"]),
        ] as [(String, String, JSON)]
    )
    func aWriteThatChecksNoRevisionRefusesOne(verb: String, path: String, body: JSON) throws {
        let answer = try Acme.start().request(
            verb,
            "/api/v1/organizations/acme/\(path)",
            body,
            headers: ["if-match": "1"]
        )
        #expect(answer.status == 400 && answer.text.contains("If-Match"))
    }

    @Test func aDryRunSaysWhatWouldChange() throws {
        let admin = try Acme.start()
        try admin.run("flag create checkout")
        let before = try admin.cluster.store().applied
        var write = WriteRequest(command: .archiveFlag(Acme.environment, self.key), isDryRun: true)
        let answer = try admin.call(write)
        #expect(try answer.revision == before && admin.cluster.store().applied == before)
        #expect(answer.previews.map(\.subject) == ["checkout"])
        write.command = .archiveFlag(Acme.environment, FlagKey("missing"))
        #expect(try admin.failure(write)?.code == .notFound)
    }

    @Test func aRestoredFlagComesFromTheHistoryAndNotFromTheCaller() throws {
        let admin = try Acme.start()
        try admin.createFlag("checkout", ["name": "first"])
        let past = try admin.cluster.store().applied
        try admin.send("PATCH", "\(Acme.flags)/checkout", ["name": "second"])
        var claimed = FlagDefinition(key: self.key)
        claimed.name = "claimed"
        try admin.call(
            WriteRequest(command: .restoreFlag(Acme.environment, self.key, claimed, from: past))
        )
        #expect(try admin.run("flag get checkout")["name"] == "first")
        let future = WriteRequest(
            command: .restoreFlag(Acme.environment, self.key, claimed, from: Revision(999))
        )
        #expect(try admin.failure(future)?.code == .outOfRange)
    }

    @Test func aRevocationLastsAsLongAsTheAuthority() throws {
        let cluster = try VirtualCluster()
        try cluster.call(WriteRequest(command: .cluster(.revoke(.holder("operator/ana")))))
        let authority = try CertificateDescription.load(path: "\(cluster.folder.path)/ca.crt")
        let end = try cluster.call(RevocationsRequest()).revocations.map(\.expiresAt.milliseconds)
        #expect(end == [authority.validity.notAfterSeconds * 1_000])
    }

    @Test func aWriteOverTheQuotaIsRefusedBeforeItIsReplicated() throws {
        let admin = try Acme.start()
        try admin.createFlag("checkout")
        let organization = Organization(
            id: "acme",
            name: "Acme",
            quotas: Quotas(writesPerSecond: 1)
        )
        try admin.call(WriteRequest(command: .putOrganization(organization)))
        admin.cluster.advance(by: .milliseconds(1_000 - admin.cluster.now.milliseconds % 1_000))
        let write = WriteRequest(
            command: .putCompany(
                Company(organization: "acme", id: "c", name: "", plan: "", region: "")
            )
        )
        let last = try admin.call(write).revision
        let refusal = try #require(try admin.failure(write))
        #expect(refusal.code == .resourceExhausted)
        #expect(refusal.detail?.reason == .quotaExceeded)
        #expect(refusal.detail?.retryAfterMilliseconds == 1_000)
        #expect(try admin.cluster.store().applied == last)
        try admin.call(WriteRequest(command: .emergencyRollback(Acme.environment, self.key)))
    }
}
