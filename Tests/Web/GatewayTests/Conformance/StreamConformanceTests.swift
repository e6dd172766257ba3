import BanderaClientProtocol
import Flags
import FoundationEssentials
import RepositoryTestKit
import Testing

/// Writes the scripts of the stream that every SDK runs, or checks that they are current.
@Suite struct StreamConformanceTests {
    private static let red = WatchEvent.changes(from: 5, .flag(.serving("red", "b", at: 5)))
    private static let two = WatchEvent.changes(
        from: 5,
        .flag(.serving("red", "b", at: 5)),
        .flag(.serving(true, "c", at: 6))
    )

    @Test func snapshotInParts() throws {
        var script = StreamScript()
        script.connect()
        script.send(.part(4, [.serving(true, "a", at: 1, to: "staff")], last: false))
        script.send(text: StreamScript.heartbeat)
        script.send(.part(4, [.serving("blue", "b", at: 2)], first: false, last: false))
        script.send(.part(4, [], segments: [.of("ana", "staff", at: 3)], first: false))
        script.expect(4, ["a": true, "b": "blue", "c": .null])
        try self.check(script, "snapshot-in-parts", "The parts of a snapshot form one ruleset.")
    }

    @Test func emptySnapshot() throws {
        var script = StreamScript()
        script.connect()
        script.send(.part(2, []))
        script.expect(2, ["a": .null])
        script.send(.changes(from: 3, .flag(.serving(true, "a", at: 3))))
        script.expect(3, ["a": true])
        try self.check(script, "empty-snapshot", "An environment can have no flags.")
    }

    @Test func cutSnapshot() throws {
        var script = StreamScript()
        script.connect()
        script.send(.part(4, [.serving(true, "gone", at: 1)], last: false))
        script.close()
        script.connect()
        script.send(.part(6, [.serving(true, "a", at: 2)], last: false))
        script.send(.part(6, [.serving("blue", "b", at: 3)], first: false))
        script.expect(6, ["a": true, "b": "blue", "gone": .null])
        try self.check(script, "cut-snapshot", "The parts of a cut snapshot are discarded.")
    }

    @Test func restartedSnapshot() throws {
        var script = Self.started()
        script.send(.part(6, [.serving(true, "gone", at: 5)], last: false))
        script.send(.part(8, [.serving("red", "b", at: 7)]))
        script.expect(8, ["a": .null, "b": "red", "gone": .null])
        try self.check(script, "restarted-snapshot", "A first part discards the parts before it.")
    }

    @Test func cutSecondSnapshot() throws {
        var script = Self.started()
        script.send(.part(6, [.serving("red", "b", at: 5)], last: false))
        script.close()
        script.connect(after: "4-a1")
        script.expect(4, ["a": true, "b": "blue"])
        script.send(.bookmark(revision: Revision(7)))
        script.expect(7, ["a": true, "b": "blue"])
        try self.check(script, "cut-second-snapshot", "A cut snapshot leaves the ruleset as it is.")
    }

    @Test func halfAnEvent() throws {
        var script = Self.started()
        let text = script.text(of: Self.red)
        for count in [text.count / 2, text.count - 1] {
            script.send(text: String(text.prefix(count)))
            script.close()
            script.connect(after: "4-a1")
            script.send(.bookmark(revision: Revision(4)))
            script.expect(4, ["b": "blue"])
        }
        script.send(Self.red)
        script.expect(5, ["b": "red"])
        try self.check(script, "half-an-event", "An event without its empty line has no effect.")
    }

    @Test func resume() throws {
        var script = Self.started()
        script.send(Self.red)
        script.expect(5, ["b": "red"])
        script.close()
        script.connect(after: "5-a1")
        script.send(.changes(from: 9, .flag(.serving(true, "c", at: 9)), urgent: true))
        script.expect(9, ["a": true, "b": "red", "c": true])
        try self.check(script, "resume", "A client continues from its last id.")
    }

    @Test func bookmark() throws {
        var script = Self.started()
        script.send(.bookmark(revision: Revision(20)))
        script.send(text: StreamScript.heartbeat)
        script.expect(20, ["a": true, "b": "blue"])
        script.close()
        script.connect(after: "20-a1")
        script.send(.bookmark(revision: Revision(21)))
        script.expect(21, ["a": true, "b": "blue"])
        try self.check(script, "bookmark", "A bookmark advances the revision and the id.")
    }

    @Test func resync() throws {
        var script = Self.started()
        script.send(text: Self.withoutLastEvent(script.text(of: Self.two)))
        script.send(.resync(reason: "the changes since are no longer kept"))
        script.send(.part(30, [.serving("green", "b", at: 28)], last: false))
        script.expect(4, ["a": true, "b": "blue"])
        script.send(.part(30, [.serving(true, "d", at: 29)], first: false))
        script.expect(30, ["a": .null, "b": "green", "d": true])
        try self.check(
            script,
            "resync",
            "The ruleset stays until the snapshot that follows a resync."
        )
    }

    @Test func restoredCluster() throws {
        var script = Self.started()
        script.send(.changes(from: 40, .flag(.serving(true, "lost", at: 40))))
        script.expect(40, ["lost": true])
        script.close()
        script.connect(after: "40-a1")
        script.send(.bookmark(revision: Revision(40)))
        script.epoch = 0xB2
        script.send(.part(7, [.serving("red", "b", at: 6)]))
        script.expect(7, ["a": .null, "b": "red", "lost": .null])
        script.send(.changes(from: 8, .flag(.serving("green", "b", at: 8))))
        script.expect(8, ["b": "green"])
        script.close()
        script.connect(after: "8-b2")
        script.epoch = 0xC3
        script.send(.part(8, [.serving("white", "b", at: 7)]))
        script.expect(8, ["b": "white"])
        try self.check(script, "restored-cluster", "A snapshot can have a lower revision.")
    }

    @Test func archive() throws {
        var script = Self.started()
        script.send(.changes(from: 5, .flag(.serving(true, "a", at: 5, isArchived: true))))
        script.expect(5, ["a": .null, "b": "blue"])
        script.send(.changes(from: 6, .flag(.serving(true, "a", at: 6))))
        script.expect(6, ["a": true])
        try self.check(script, "archive", "An archived flag is gone until it returns.")
    }

    @Test func segments() throws {
        var script = StreamScript()
        script.connect()
        let flag = Flag.serving(true, "a", at: 2, to: "staff")
        script.send(.part(4, [flag], segments: [.of("ben", "staff", at: 1)]))
        script.expect(4, ["a": false])
        script.send(.changes(from: 5, .segment(.of("ana", "staff", at: 5))))
        script.expect(5, ["a": true])
        script.send(.changes(from: 6, .segmentRemoved("staff")))
        script.expect(6, ["a": false])
        script.send(.changes(from: 7, .segment(.of("ana", "staff", at: 7))))
        script.expect(7, ["a": true])
        try self.check(script, "segments", "A change of a segment reaches the flags that use it.")
    }

    @Test func heldChanges() throws {
        var script = Self.started()
        script.send(text: Self.withoutLastEvent(script.text(of: Self.two)))
        script.send(text: StreamScript.heartbeat)
        script.close()
        script.connect(after: "4-a1")
        script.send(.bookmark(revision: Revision(4)))
        script.expect(4, ["b": "blue", "c": .null])
        script.send(.changes(from: 7, .flag(.serving(true, "d", at: 7))))
        script.expect(7, ["b": "blue", "c": .null, "d": true])
        script.send(
            .changes(
                from: 8,
                .flag(.serving("red", "b", at: 8)),
                .flag(.serving(true, "c", at: 9)),
                .flag(.serving("green", "b", at: 10))
            )
        )
        script.expect(10, ["b": "green", "c": true])
        try self.check(script, "held-changes", "Changes wait for an id, and a cut discards them.")
    }

    @Test func unknownEvent() throws {
        var script = Self.started()
        script.send(text: "event: forecast\ndata: {\"revision\":99,\"key\":\"b\"}\n\n")
        script.send(text: "event: forecast\ndata: rain\n\n")
        script.send(Self.red) { ["colour: red\n" + $0] }
        script.expect(5, ["a": true, "b": "red"])
        try self.check(script, "unknown-event", "Unknown events and fields are ignored.")
    }

    @Test func unknownMembers() throws {
        var script = StreamScript()
        let edit = { (text: String) in [text.replacing("{\"", with: "{\"later\":[1,null],\"")] }
        script.connect(as: edit)
        let flag = Flag.serving(true, "a", at: 2, to: "staff")
        script.send(.part(4, [flag], segments: [.of("ana", "staff", at: 1)]), as: edit)
        script.send(Self.red, as: edit)
        script.expect(5, ["a": true, "b": "red"])
        try self.check(script, "unknown-members", "Unknown members are ignored at every depth.")
    }

    @Test func laterLevel() throws {
        var script = StreamScript()
        script.connect()
        let flags: [Flag] = [
            .serving(true, "a", at: 1), .serving(true, "later", at: 2),
            .serving(true, "member", at: 3, to: "later"),
        ]
        script.send(.part(4, flags, segments: [.of("ana", "later", at: 2)])) {
            [$0.replacing(#""key":"later""#, with: #""key":"later","level":99"#)]
        }
        script.expect(4, ["a": true], failing: ["later", "member"])
        script.send(
            .changes(
                from: 5,
                .flag(.serving(true, "later", at: 5)),
                .segment(.of("ana", "later", at: 6))
            )
        )
        script.expect(6, ["a": true, "later": true, "member": true])
        try self.check(script, "later-level", "Only what reaches a later level is an error.")
    }

    @Test func malformedEvent() throws {
        var script = Self.started()
        for data in [
            #"{"revision":5,"key":"b","flag":{"key":"#, "[5]", #"{"revision":5,"flag":7}"#,
        ] {
            script.send(text: "id: 5-a1\nevent: change\ndata: \(data)\n\n")
            script.connect(after: "4-a1")
            script.send(.bookmark(revision: Revision(4)))
            script.expect(4, ["a": true, "b": "blue"])
        }
        script.send(Self.red)
        script.expect(5, ["b": "red"])
        try self.check(
            script,
            "malformed-event",
            "The client closes the stream, and keeps its flags."
        )
    }

    @Test func lineEndsAndComments() throws {
        var script = StreamScript()
        let crlf = { (text: String) in [text.replacing("\n", with: "\r\n")] }
        script.connect(as: crlf)
        script.send(text: ":\r\n\r\n: a comment\n\n\n")
        script.send(.part(4, [.serving("blue", "b", at: 2)]), as: crlf)
        script.expect(4, ["b": "blue"])
        script.send(Self.red) { [$0.replacing("\nevent: ", with: "\n: inside\nevent:")] }
        script.expect(5, ["b": "red"])
        script.send(.bookmark(revision: Revision(6))) { [$0.replacing("{", with: "{\ndata: ")] }
        script.expect(6, ["b": "red"])
        script.close()
        script.connect(after: "6-a1")
        try self.check(script, "line-ends-and-comments", "A proxy may reformat the events.")
    }

    @Test func awkwardPieces() throws {
        var script = StreamScript()
        script.connect()
        // Only line feeds end a line, and not the separators of Unicode.
        let text: Value = "añil \u{2028}\u{85} 🚩\n\ndata: x"
        script.send(.part(4, [.serving(text, "b", at: 2)])) { Self.pieces(of: $0, length: 97) }
        script.expect(4, ["b": text])
        script.send(.bookmark(revision: Revision(4))) {
            Self.pieces(of: $0.replacing("\n", with: "\r\n"), length: 1)
        }
        script.send(Self.two) { [String($0.dropLast()), "\n" + StreamScript.heartbeat.prefix(9)] }
        script.expect(6, ["b": "red", "c": true])
        try self.check(script, "awkward-pieces", "Events arrive in any pieces.")
    }

    /// A client that has the flags `a` and `b` at revision 4.
    private static func started() -> StreamScript {
        var script = StreamScript()
        script.connect()
        script.send(.part(4, [.serving(true, "a", at: 1), .serving("blue", "b", at: 2)]))
        script.expect(4, ["a": true, "b": "blue"])
        return script
    }

    private static func withoutLastEvent(_ text: String) -> String {
        text.split(separator: "\n\n").dropLast().map { $0 + "\n\n" }.joined()
    }

    private static func pieces(of text: String, length: Int) -> [String] {
        let scalars = Array(text.unicodeScalars)
        return stride(from: 0, to: scalars.count, by: length).map {
            String(String.UnicodeScalarView(scalars[$0...].prefix(length)))
        }
    }

    private func check(_ script: StreamScript, _ name: String, _ description: String) throws {
        let path = "Tests/SDK/Conformance/streams/\(name).json"
        let json = script.json(description: description)
        if ProcessInfo.processInfo.environment["BANDERA_UPDATE_MANUAL"] != nil {
            try Data(json.utf8).write(to: URL(filePath: "\(Repository.root)/\(path)"))
        }
        let isCurrent = try Repository.text(path) == json
        #expect(isCurrent, "run ./cluster/test --update-manual")
    }
}
