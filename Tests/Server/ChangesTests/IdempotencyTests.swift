import ClusterTestKit
import Foundation
import LocalCluster
import Testing
import VirtualCluster

/// Retries with the header `Idempotency-Key`, which can reach any node.
struct IdempotencyTests {
    @Test func aRetryUndoesNoLaterChange() throws {
        let admin = try Acme.start(on: VirtualCluster(nodes: 3))
        let flag = "\(Acme.flags)/later"
        try admin.createFlag("later")
        let first = try admin.attempt("PATCH", flag, ["enabled": false], key: "k").success()
        try admin.updateFlag("later", ["enabled": true])
        let retry = try admin.at(node: 3).attempt("PATCH", flag, ["enabled": false], key: #""k""#)
        #expect(try retry.json == first)
        #expect(try admin.get("\(flag)?linearizable=true")["enabled"] == true)
    }

    @Test func aLargeResponseIsShortenedWithAWarning() throws {
        let admin = try Acme.start(on: VirtualCluster(nodes: 3))
        let variations: [JSON] = ["on", "off"].map {
            ["name": "\($0)", "value": "\(String(repeating: $0, count: 3_000))"]
        }
        let flags: [JSON] = (0..<40).map { ["key": "large-\($0)", "variations": JSON(variations)] }
        let applied = try admin.twice("POST", "\(Acme.production)/apply", ["flags": JSON(flags)])
        let all = applied.first["changes"].array
        let kept = applied.retry["changes"].array
        #expect(!kept.isEmpty)
        #expect(kept.count < all.count)
        #expect(all.starts(with: kept))
        #expect(applied.retry["warnings"].array.last?.string.contains("shortened") == true)
        for name in ["id", "revision", "state", "counts"] {
            #expect(applied.retry.members[name] == applied.first[name], "\(name)")
        }
    }

    @Test func secretsAreShownOnceAndNeverStored() throws {
        let admin = try Acme.start(on: VirtualCluster(nodes: 3))
        let token = try admin.twice(
            "POST",
            "\(Acme.path)/tokens",
            ["id": "shown-once", "role": "viewer"]
        )
        #expect(token.retry.members["secret"] == nil)
        #expect(token.retry["warnings"].array.last?.string.contains("revoke the token") == true)
        #expect(token.retry.members["revision"] == token.first["revision"])

        let member = "\(Acme.path)/members/ana"
        try admin.send("PUT", member, ["role": "viewer"])
        let link = try admin.twice("POST", "\(member)/invitation", [:])
        #expect(link.retry["path"] == "")
        #expect(link.retry["warnings"][0].string.contains("invite the member again"))
        #expect(link.retry.members["revision"] == link.first["revision"])
        let removal = try admin.twice("DELETE", "\(member)/invitation", nil)
        #expect(removal.retry == removal.first)

        try admin.cluster.waitUntilCurrent()
        var holder = admin
        holder.token = token.first["secret"].string
        try holder.request("GET", "/api/v1/identity").success()
        admin.cluster.advance(by: .seconds(6))
        let folder = admin.cluster.folder.path
        var stored = Data()
        for file in try FileManager.default.subpathsOfDirectory(atPath: folder)
        where file.contains("ledger.sqlite") {
            stored.append(try Data(contentsOf: URL(filePath: "\(folder)/\(file)")))
        }
        // The ID shows that the token has reached the files.
        #expect(stored.range(of: Data("shown-once".utf8)) != nil)
        #expect(stored.range(of: Data(holder.token.utf8)) == nil)
    }

    @Test func aKeyBelongsToOneRequestOfOneCaller() throws {
        let admin = try Acme.start(on: VirtualCluster(nodes: 3))
        let scope: JSON = ["environment": "production"]
        let ana = try admin.createToken("ana", role: "developer", scope)
        let luis = try admin.createToken("luis", role: "developer", scope).at(node: 2)
        try admin.cluster.waitUntilCurrent()
        func create(_ flag: JSON, as user: User, key: String = "k") throws -> VirtualResponse {
            try user.attempt("POST", Acme.flags, ["key": flag], key: key)
        }
        try ana.attempt("POST", "\(Acme.flags)?dry_run", ["key": "tried"], key: "k").success()
        try create("not a key", as: ana).problem(400)
        try create("anas", as: ana).success()
        let elsewhere = ana.at(node: 2)
        for reused in [
            try create("other", as: elsewhere),
            try elsewhere.attempt(
                "POST",
                "\(Acme.flags)/anas/clone",
                ["new_key": "other"],
                key: "k"
            ),
        ] {
            #expect(reused.status == 422)
            #expect(try reused.json["code"] == "idempotency_key_reused")
        }
        #expect(try create("anas", as: luis).json["code"] == "already_exists")
        try create("other", as: luis).success()
        for key in ["", String(repeating: "x", count: 256), "año"] {
            #expect(try create("bad", as: ana, key: key).problem(400).contains("1 to 255"))
        }
        try create("long", as: ana, key: String(repeating: "x", count: 255)).success()
    }

    @Test func concurrentAttemptsMakeOneChange() throws {
        let cluster = try VirtualCluster(nodes: 3)
        let admin = try Acme.start(on: cluster)
        try admin.createFlag("raced")
        for (path, body) in [
            (Acme.flags, #"{"key": "racer"}"#),
            ("\(Acme.flags)/raced/clone", #"{"new_key": "cloned"}"#),
        ] {
            let headers = ["Idempotency-Key": path]
            let requests = try repeatElement(cluster.nodeIDs, count: 3).joined().map {
                try admin.at(node: $0).begin("POST", path, text: body, headers: headers)
            }
            let responses = try requests.map { try $0.response() }
            let revisions = try responses.map { try #require($0.success()["revision"].int) }
            #expect(Set(revisions).count == 1)
            let originals = responses.count { $0.headers("Idempotent-Replayed").isEmpty }
            #expect(originals == 1)
        }
    }
}

extension User {
    fileprivate func attempt(
        _ method: String,
        _ path: String,
        _ body: JSON?,
        key: String
    ) throws -> VirtualResponse {
        try self.request(method, path, body, headers: ["Idempotency-Key": key])
    }

    /// Sends a request to one node and retries it at another, which must replay the response.
    fileprivate func twice(
        _ method: String,
        _ path: String,
        _ body: JSON?
    ) throws -> (first: JSON, retry: JSON) {
        let first = try self.at(node: 1).attempt(method, path, body, key: method + path)
        let retry = try self.at(node: 2).attempt(method, path, body, key: method + path)
        #expect(first.headers("Idempotent-Replayed").isEmpty)
        #expect(retry.headers("Idempotent-Replayed") == ["true"])
        #expect(retry.headers("Location") == first.headers("Location"))
        if retry.body == first.body { #expect(retry.headers("ETag") == first.headers("ETag")) }
        return try (first.success(), retry.success())
    }
}
