import FoundationEssentials
import Node
import PeerProtocol
import Raft
import Replica
import Service
import Testing

/// A configuration is taken whole or refused with the place of its mistake.
struct NodeConfigurationTests {
    @Test func readsWhatIsWrittenAndResolvesPathsFromItsFolder() throws {
        let folder = try Folder()
        let configuration = try folder.load(Self.text())
        #expect(configuration.cluster == "dev")
        #expect(configuration.node == NodeID(2))
        #expect(configuration.local.region == "CO")
        #expect(configuration.local.name == "node-2")
        #expect(configuration.data == "\(folder.path)/data")
        #expect(configuration.credentials.key == "/etc/bandera/key.pem")
        #expect(configuration.timing.heartbeat == 75)
        #expect(configuration.timing.electionMin == 150)
        #expect(configuration.listen == .init())
    }

    @Test func timingFollowsTheNetworkUnlessItIsConfigured() throws {
        #expect(try !Folder().load(Self.text()).timing.adapts)
        let text = Self.text().replacing(
            #""timing": {"heartbeat_ms": 75}"#,
            with: #""reads": {"lease_ms": 400}"#
        )
        let timing = try Folder().load(text).timing
        #expect(
            timing.adapts && timing.electionMin > 400 && timing.electionMax > timing.electionMin
        )
    }

    @Test func aNodeThatListensOnAllInterfacesIsReachedAtItsClientHost() throws {
        var local = try Folder().load(Self.text()).local
        local.clientAddress = "flags-2.example.com:7001"
        var web = NodeConfiguration.Web(
            address: "0.0.0.0:443",
            certificate: .init(path: "", key: "")
        )
        #expect(web.origin(of: local) == "https://flags-2.example.com")
        web.address = "[::]:8443"
        #expect(web.ownURL(of: local) == "https://flags-2.example.com:8443")
        (web.url, web.nodeURL) = ("https://flags.example.com", "https://co.example.com")
        #expect(web.origin(of: local) == web.url && web.ownURL(of: local) == web.nodeURL)
    }

    @Test func listensElsewhereThanTheOthersReachIt() throws {
        let listen = "\"listen\": {\"peer\": \"10.0.0.2:7102\"}, \"cluster\""
        let text = Self.text().replacing("\"cluster\"", with: listen, maxReplacements: 1)
        let configuration = try Folder().load(text)
        #expect(configuration.listen == .init(peer: "10.0.0.2:7102"))
        #expect(configuration.local.peerAddress == "127.0.0.1:7102")
    }

    @Test(arguments: [
        (
            "\"data\"", "\"dat\"",
            "unknown member \"dat\" in the configuration; expected one of: cluster, "
        ),
        (
            "\"region\": \"MX\"", "\"region\": \"MX\", \"rack\": 1",
            "unknown member \"rack\" in members[0]"
        ),
        ("\"cluster\": \"dev\",", "", "must have a member named cluster"),
        ("\"node\": 2", "\"node\": \"two\"", "node must be a whole number"),
        ("\"node\": 2", "\"node\": -2", "node must be a whole number"),
        ("\"node\": 2", "\"node\": 9", "no member has that id"),
        (
            "\"heartbeat_ms\": 75", "\"election_ms_max\": 100",
            "\"timing.election_ms_max\" must exceed"
        ),
        ("\"heartbeat_ms\": 75", "\"heartbeat_ms\": 76", "\"timing.election_ms_min\" must be"),
        (#""heartbeat_ms": 75"#, #""heartbeat_ms": 0"#, "must be at least 1"),
        (#""timing": {"heartbeat_ms": 75}"#, #""reads": {"lease_ms": 100000}"#, "at most 3000"),
        ("\"id\": 1", "\"id\": 2", "lists the id 2 twice"),
        ("\"id\": 1", "\"id\": 0", "must not be 0"),
        ("127.0.0.1:7001", "127.0.0.1", "is not an address"),
        ("127.0.0.1:7001", "127.0.0.1:70010", "is not an address"),
        ("127.0.0.1:7001", "127.0.0.1:7102", "is used twice"),
        (
            "\"cluster\"", "\"listen\": {\"peer\": \"here\"}, \"cluster\"",
            "\"listen\": \"here\" is not an address"
        ),
        ("\"heartbeat_ms\"", "\"heartbeat\"", "unknown member \"heartbeat\" in timing"),
        ("}", "", "JSON, line"),
    ])
    func refusesAMistakeAndNamesItsPlace(_ old: String, _ new: String, _ message: String) throws {
        let folder = try Folder()
        do {
            _ = try folder.load(Self.text().replacing(old, with: new, maxReplacements: 1))
            Issue.record("it was taken")
        } catch let error as NodeError {
            #expect(error.code == .configuration)
            #expect(error.message.contains(message), "\(error.message)")
            #expect(error.message.contains(folder.path))
        }
    }

    @Test func readsWhatMembershipReadsAndSnapshotsAreTunedBy() throws {
        let folder = try Folder()
        let plain = try folder.load(Self.text())
        #expect(!plain.join)
        #expect(plain.members.map(\.priority) == [0, 0])
        #expect(plain.reads.leaseMilliseconds == 0)
        #expect(plain.compaction == CompactionPolicy())
        let tuned = try folder.load(
            Self.text().replacing(
                "\"cluster\"",
                with: """
                    "join": true, "priorities": {"MX": 3}, "reads": {"lease_ms": 100},
                    "compaction": {"tail_entries": 7, "step_bytes": 9},
                    "snapshots": {"bytes_per_second": 1000000}, "cluster"
                    """
            ).replacing("\"id\": 2,", with: "\"id\": 2, \"priority\": 5,")
        )
        #expect(tuned.join)
        #expect(tuned.members.map(\.priority) == [3, 5])
        #expect(tuned.reads.leaseMilliseconds == 100)
        #expect(tuned.reads.clockDriftPermille == 50)
        #expect(tuned.compaction == CompactionPolicy(tailEntries: 7, stepBytes: 9))
        #expect(tuned.snapshotBytesPerSecond == 1_000_000)
    }

    @Test(arguments: [
        ("\"reads\": {\"lease\": 1}", "unknown member \"lease\" in reads"),
        ("\"reads\": {\"lease_ms\": 150}", "must be less than"),
        ("\"reads\": {\"lease_ms\": true}", "reads: lease_ms must be a whole number"),
        ("\"reads\": {\"clock_drift_permille\": 1000}", "must be less than 1000"),
        ("\"compaction\": {\"step_entries\": 0}", "compaction.step_entries"),
        ("\"compaction\": {\"tail\": 0}", "unknown member \"tail\" in compaction"),
        ("\"snapshots\": {\"bytes_per_second\": 1}", "must be at least"),
        ("\"priorities\": {\"XX\": 1}", "the region XX"),
        ("\"join\": \"yes\"", "join must be true or false"),
        (#""region_map": {"CL": "PE", "pe": "CO"}"#, "maps CL to PE, and that to CO"),
        (#""region_map": {"CL ": "CO"}"#, "spaces at either end"),
        (#""region_map": {"CL": null}"#, "CL must be the name of a region"),
        (#""drills": true, "simulated_round_trips_ms": {"co": 5, "CO": 9}"#, " twice"),
        (#""drills": true, "simulated_round_trips_ms": {"CO": -1}"#, "from 0 to 1000"),
    ])
    func refusesATuningThatCannotWork(_ key: String, _ message: String) throws {
        let folder = try Folder()
        do {
            _ = try folder.load(
                Self.text().replacing("\"cluster\"", with: "\(key), \"cluster\"")
            )
            Issue.record("it was taken")
        } catch let error as NodeError {
            #expect(error.code == .configuration)
            #expect(error.message.contains(message), "\(error.message)")
        }
    }

    @Test func warnsOfARegionWithoutMembers() throws {
        let settings = """
            "region_map": {"CL": "ZZ", "PE": "co"}, "drills": true,
            "simulated_round_trips_ms": {"mx": 5, "YY": 5}, "cluster"
            """
        let text = Self.text().replacing("\"cluster\"", with: settings)
        let warnings = try Folder().load(text).warnings
        try #require(warnings.count == 2)
        #expect(warnings[0].contains("region ZZ") && warnings[1].contains("region YY"))
    }

    /// Release 591e845 takes all of these.
    @Test func readsFilesAsTheyAreSaved() throws {
        let folder = try Folder()
        let great = Self.text().replacing("\"id\": 1", with: "\"id\": 18446744073709551615")
        let (id, other) = (NodeID(.max), NodeID(2))
        #expect(try folder.load("\u{FEFF}" + great).members.map(\.id) == [id, other])
        for encoding in [String.Encoding.utf16, .utf16LittleEndian, .utf16BigEndian] {
            let file = URL(filePath: "\(folder.path)/node.json")
            try #require(great.data(using: encoding)).write(to: file)
            #expect(try NodeConfiguration.load(path: file.path).members.map(\.id) == [id, other])
        }
        let sloppy = Self.text().replacing("\"node\": 2", with: "\"node\": 2, \"node\": 3")
            .replacing("}],", with: "},],")
        #expect(try folder.load(sloppy).node == other)
    }

    @Test func refusesAFileThatIsNotThere() {
        #expect(throws: NodeError(.configuration, "")) {
            try NodeConfiguration.load(path: "/nowhere/node.json")
        }
    }

    @Test func refusesATokenThatIsNoDigest() throws {
        let folder = try Folder()
        var configuration = try folder.load(Self.text())
        configuration.tokens = [.init(sha256: "secret", identity: "spiffe://dev/operator/ana")]
        #expect(throws: NodeError(.configuration, "")) { try configuration.validated() }
    }

    private static func text() -> String {
        """
        {"cluster": "dev", "node": 2, "data": "data",
         "members": [
          {"id": 1, "region": "MX", "peer": "127.0.0.1:7101", "client": "127.0.0.1:7001"},
          {"id": 2, "region": "CO", "peer": "127.0.0.1:7102", "client": "127.0.0.1:7002"}],
         "tls": {"ca": "ca.pem", "certificate": "node.pem", "key": "/etc/bandera/key.pem"},
         "timing": {"heartbeat_ms": 75}}
        """
    }

    /// A folder of one test, removed with it.
    private final class Folder {
        let path: String

        init() throws {
            self.path = "/tmp/bandera-configuration-\(UInt64.random(in: 0...UInt64.max))"
            try FileManager.default.createDirectory(
                atPath: self.path,
                withIntermediateDirectories: true
            )
        }

        deinit { try? FileManager.default.removeItem(atPath: self.path) }

        func load(_ text: String) throws -> NodeConfiguration {
            let file = "\(self.path)/node.json"
            try Data(text.utf8).write(to: URL(filePath: file))
            return try NodeConfiguration.load(path: file)
        }
    }
}
