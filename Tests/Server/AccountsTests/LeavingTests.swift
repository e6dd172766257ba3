import ClusterTestKit
import Foundation
import LocalCluster
import Testing
import VirtualCluster

/// Removing, signing out and erasing a person, on a whole node.
struct LeavingTests {
    private static let name = "marta@acme.example"
    private static let path = "\(Acme.path)/members/\(name)"

    private let admin: User
    private let marta: User

    init() throws {
        let settings = [
            "BANDERA__NOTIFICATIONS":
                #"{"tenants": {"mail": {"url": "smtps://mail.invalid", "from": "flags@acme.example"}}}"#,
            "BANDERA__COMPACTION": #"{"retention_seconds": 40}"#,
        ]
        self.admin = try Acme.start(on: VirtualCluster(settings: settings))
        try self.admin.send("PUT", Self.path, ["role": "organization_admin"])
        self.marta = try self.admin.createToken(
            "own",
            role: "organization_admin",
            ["member": "MARTA@acme.example"]
        )
        try self.admin.createFlag("pay")
    }

    @Test func aRemovalClosesTheWayBackAndNamesTheRest() throws {
        let script = try self.marta.createToken("script", role: "organization_admin")
        let second = try script.createToken("second", role: "organization_admin")
        let pipeline = try script.createToken("pipeline", role: "release_manager")
        let omar = try self.marta.addMember("omar", role: "organization_admin")
        let eva = try self.marta.addMember("eva", role: "organization_admin")
        try self.admin.updateFlag("pay", ["owner": "Marta@acme.example"])
        let schedule = try self.marta.send(
            "PATCH",
            "\(Acme.flags)/pay?at=3d",
            ["rollout_percentage": 5]
        )["id"]
        let trial = try omar.send("DELETE", "\(Self.path)?dry_run")["warnings"]
        #expect(try self.works(script))
        let done = try omar.send("DELETE", Self.path)["warnings"]
        for end in [
            "revoke them: omar, pipeline", "these tokens: eva, own, script, second",
            "changes of this person: \(schedule) (pay)", "owner: production/pay",
        ] {
            for warnings in [trial, done] {
                #expect(warnings.array.contains { $0.string.hasSuffix(end) }, "\(end)")
            }
        }
        #expect(try [self.marta, script, second, eva].allSatisfy { try !self.works($0) })
        #expect(try [omar, pipeline].allSatisfy(self.works))
    }

    @Test func aRemovedAddressGetsNoMail() throws {
        for (name, recipients) in [
            ("own", ["Marta@acme.example"]), ("team", ["\(Self.name)", "omar@acme.example"]),
        ] as [(String, JSON)] {
            try self.admin.send(
                "PUT",
                "\(Acme.path)/channels/\(name)",
                ["kind": "email", "recipients": recipients]
            )
        }
        #expect(
            try self.admin.send("DELETE", Self.path).description.contains("recipient: own, team")
        )
        try self.admin.run("flag emergency-rollback pay --reason errors")
        let cluster = self.admin.cluster
        try cluster.wait(for: "the mail") { !cluster.web.mails.isEmpty }
        #expect(!"\(cluster.web.mails)".lowercased().contains("marta"))
        try cluster.restart()
        #expect(
            try self.admin.get("\(Acme.path)/channels")["channels"].each("recipients") == [
                ["omar@acme.example"]
            ]
        )
    }

    @Test(arguments: ["Dana@corp.example", "Ana+flags@corp.example", "O'Hara@corp.example"])
    func anAddressIsOneMember(name: String) throws {
        let path = "\(Acme.path)/members/\(name.uppercased())"
        try self.admin.run("member put \(name) --role organization_admin")
        try self.admin.run("member put \(name.lowercased()) --role viewer")
        try self.admin.cluster.restart()
        let member = try self.admin.get(path)
        #expect(member["name"].string == name && member["role"] == "viewer")
        try self.admin.send("POST", "\(path)/invitation", [:])
        try self.admin.send("DELETE", path)
        try self.admin.run("member erase \(name.lowercased()) --confirm \(name.lowercased())")
        #expect(try !self.admin.get("\(Acme.path)/history").description.contains("corp.example"))
    }

    @Test(arguments: [false, true])
    func signingOutEndsOnlyThatPersonsSessions(inPanel: Bool) throws {
        let phone = try self.marta.visitor()
        let other = try self.admin.addMember("omar", role: "organization_admin").visitor()
        if inPanel {
            #expect(try other.visit("\(Visitor.home)/people").text.contains("End sessions…"))
            _ = try other.act("sign-out-member", ["member": Self.name])
        } else {
            try self.admin.run("member sign-out \(Self.name)")
        }
        try self.admin.cluster.restart()
        #expect(try phone.send("\(Visitor.home)/flags").status == 303)
        #expect(try other.send("\(Visitor.home)/flags").status == 200)
        #expect(try self.works(self.marta))
    }

    @Test func aFullNameIsShownKeptAndErased() throws {
        let panel = try self.admin.visitor()
        _ = try panel.act("add-members", ["names": "Eva Ruiz <eva>", "role": "viewer"])
        let eva = try self.admin.addMember("eva")
        try eva.createFlag("menu")
        try self.admin.cluster.restart()
        #expect(try self.admin.get("\(Acme.path)/members/eva")["display_name"] == "Eva Ruiz")
        let viewer = try self.admin.addMember("omar", role: "viewer").visitor()
        #expect(try viewer.page("flags/menu/history").text.contains("Eva Ruiz"))
        _ = try panel.act("name-member", ["named": "EVA", "display_name": "Eva \"Ruiz\" Paz"])
        try self.admin.run("member put eva --role viewer --name", "")
        #expect(try self.admin.get("\(Acme.path)/members/eva").members["display_name"] == nil)
        #expect(try self.admin.get("\(Acme.path)/history").description.contains("Paz"))
        try self.admin.run("member remove eva")
        try self.admin.run("member erase eva --confirm eva")
        #expect(try !self.admin.get("\(Acme.path)/history").description.contains("Ruiz"))
        try self.admin.run("history verify")
    }

    @Test func waitingChangesDoNotBringAnErasedNameBack() throws {
        let omar = try self.admin.addMember("omar")
        let eva = try self.admin.addMember("eva")
        try self.admin.createFlag("later")
        try omar.send("PATCH", "\(Acme.flags)/later?at=1d", ["owner": "Marta@acme.example"])
        let id = try omar.send(
            "PATCH",
            "\(Acme.flags)/pay?proposal",
            ["owner": "\(Self.name)", "rollout_percentage": 5]
        )["revision"]
        try self.admin.send("DELETE", Self.path)
        let erasure = try self.admin.send(
            "POST",
            "\(Acme.path)/erasures",
            ["name": "\(Self.name)"]
        )["revision"]
        try self.admin.cluster.restart()
        try eva.run("proposal approve \(id)")
        self.admin.cluster.skip(.seconds(86_400))
        for key in ["pay", "later"] {
            #expect(try self.admin.flag(key)["owner"] == "erased-\(erasure)")
        }
        for path in ["\(Acme.path)/history", "\(Acme.production)/proposals?include_finished=true"] {
            #expect(try !self.admin.get(path).description.lowercased().contains("marta"))
        }
    }

    @Test func thePanelErasesOnlyFormerMembers() throws {
        let panel = try self.admin.addMember("omar", role: "organization_admin").visitor()
        let path = "\(Visitor.home)/do/erase-member"
        #expect(try panel.visit(path, ["former": "mrata"]).text.contains("Check the spelling"))
        #expect(try panel.visit(path, ["former": Self.name]).text.contains("still a member"))
        _ = try panel.act("remove-member", ["member": Self.name])
        _ = try panel.act("erase-member", ["former": Self.name], confirming: Self.name)
        #expect(try !self.admin.get("\(Acme.path)/history").description.contains("marta"))
    }

    @Test func rawEventsCanBeWithheld() throws {
        let viewer = try self.admin.addMember("vic", role: "viewer")
        let pipeline = try self.admin.createToken(
            "ci",
            role: "viewer",
            ["scopes": ["read"], "environment": "production"]
        )
        func statuses(_ user: User) throws -> [Int] {
            try ["usage-events", "usage-events/export"].map {
                try user.request("GET", "\(Acme.production)/\($0)").status
            }
        }
        try self.admin.run("events keep --days 7")
        #expect(try statuses(viewer) == [200, 200] && statuses(pipeline) == [403, 403])
        #expect(
            try self.admin.refusal("events keep --readers server_sdk").contains("readers must be")
        )
        try self.admin.run("events keep --readers release_manager")
        try self.admin.run("events keep --hash-users --discard")
        try self.admin.cluster.restart()
        #expect(try statuses(viewer) == [403, 403] && statuses(self.marta) == [200, 200])
        let page = try viewer.visitor().visit("\(Visitor.home)/events")
        #expect(page.status == 200 && page.text.contains("requires the role release_manager"))
    }

    @Test func removedDataLeavesTheDiskInTime() throws {
        let cluster = self.admin.cluster
        func files() throws -> [String] {
            let folder = "\(cluster.folder.path)/node-1"
            return try FileManager.default.subpathsOfDirectory(atPath: folder).filter { name in
                let bytes = FileManager.default.contents(atPath: "\(folder)/\(name)")
                return [Self.name, "Hooli"].contains { bytes?.range(of: Data($0.utf8)) != nil }
            }
        }
        try self.marta.send("PUT", "\(Acme.path)/companies/c", ["name": "Hooli"])
        cluster.advance(by: .seconds(1))
        try self.admin.send("DELETE", Self.path)
        try self.admin.send("POST", "\(Acme.path)/erasures", ["name": "\(Self.name)"])
        try self.admin.send("DELETE", "\(Acme.path)?confirm=acme")
        #expect(try files().contains { $0.hasPrefix("log/") })
        cluster.advance(by: .seconds(40))
        #expect(try files() == [])
        try cluster.restart()
        try self.admin.createOrganization("globex")
    }

    private func works(_ user: User) throws -> Bool {
        try user.request("GET", Acme.flags).status == 200
    }
}
