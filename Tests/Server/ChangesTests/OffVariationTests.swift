import ClusterTestKit
import Testing
import VirtualCluster

/// Names decide on the off variation of a new flag, and a rollback names the value that it serves.
struct OffVariationTests {
    private static let variations: JSON = [
        ["name": "control", "value": "old"], ["name": "treatment", "value": "new"],
    ]

    private func apply(_ key: JSON, as user: User) throws {
        let file: JSON = ["flags": [["key": key, "variations": Self.variations]]]
        _ = try user.command("apply -f -", input: file.description).json
    }

    @Test func everyDoorChoosesByName() throws {
        let admin = try Acme.start()
        let answer = try admin.send(
            "POST",
            Acme.flags,
            ["key": "web", "variations": Self.variations]
        )
        #expect(answer["effects"][0]["message"].string.hasSuffix(#"all users get "old""#))
        try admin.run("flag create cli --variation control=1 --variation treatment=2")
        for _ in 0..<2 {
            try self.apply("file", as: admin)
            try admin.send("PUT", "\(Acme.flags)/put", ["variations": Self.variations])
        }
        for key in ["web", "cli", "file", "put"] {
            let flag = try admin.flag(key)
            #expect(flag["off_variation"] == "control" && flag["on_variation"] == "treatment")
        }
    }

    @Test func aStoredFlagKeepsItsChoiceAndIsPointedOut() throws {
        let admin = try Acme.start()
        let flag: JSON = ["key": "k", "variations": Self.variations, "off_variation": "treatment"]
        let revision = try admin.send("POST", Acme.flags, flag)["revision"]
        try self.apply("k", as: admin)
        try admin.send("PUT", "\(Acme.flags)/k", ["variations": Self.variations])
        #expect(try admin.flag("k")["revision"] == revision)
        #expect(try admin.visitor().page("flags/k").text.contains("k is inverted"))
        #expect(try admin.command("flag get k -o table").output.contains("k is inverted"))
    }

    @Test func aRollbackNamesItsValue() throws {
        let admin = try Acme.start()
        try admin.createFlag("k", ["variations": Self.variations])
        for text in [
            #"all users lose flag k and get the value "old""#, #"all users still get "old""#,
        ] {
            let answer = try admin.send("POST", "\(Acme.flags)/k/emergency-rollback?reason=test")
            #expect(answer["effects"][0]["message"].string.hasPrefix(text))
        }
    }

    @Test func thePanelSaysThatAnInvertedFlagServesTrue() throws {
        let admin = try Acme.start()
        try admin.createFlag("k", ["off_variation": "on"])
        let id = try admin.send("POST", "\(Acme.flags)/k/emergency-rollback?reason=test")[
            "revision"
        ]
        let visitor = try admin.visitor()
        #expect(try visitor.page("flags").text.contains(#"<span class="num">true</span>"#))
        #expect(try visitor.page("flags/k").text.contains("get true <b>100"))
        #expect(try visitor.page("alerts/\(id)").text.contains("all users get <code>true</code>"))
    }
}
