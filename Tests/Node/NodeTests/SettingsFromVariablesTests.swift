import Node
import PeerProtocol
import Raft
import Testing

@Suite struct SettingsFromVariablesTests {
    private static let group = [
        "BANDERA__CLUSTER": "2027", "BANDERA__DATA": "/nowhere/{ordinal}",
        "BANDERA__GROUP__COUNT": "3", "BANDERA__GROUP__REGIONS": "MX, CO",
        "BANDERA__GROUP__PEER": "flags-{ordinal}.flags:7101",
        "BANDERA__GROUP__CLIENT": "flags-{ordinal}.flags:7001",
        "BANDERA__TLS": #"{"ca": "/ca", "certificate": "/crt", "key": "/old"}"#,
        "BANDERA__TLS__KEY": "/key", "BANDERA__LISTEN__PEER": "[::]:7101",
        "BANDERA__DRILLS": "true", "BANDERA__CLIENT_THREADS": "2", "BANDERA__WEB__URL": "",
        // Of the command line, and of Kubernetes.
        "BANDERA_CLUSTER": "other", "BANDERA_PORT": "tcp://10.0.0.1:7001",
        "BANDERA_NODE_SERVICE_HOST": "10.0.0.1",
    ]

    @Test func theHostNameSelectsAMemberOfTheGroup() throws {
        let node = try NodeConfiguration.load(
            path: nil,
            variables: Self.group,
            hostName: "flags-2.a-1"
        )
        #expect(node.cluster == "2027" && node.node == NodeID(3) && node.data == "/nowhere/2")
        #expect(node.members.map(\.name) == ["flags-0", "flags-1", "flags-2"])
        #expect(node.members.map(\.region) == ["MX", "CO", "MX"])
        #expect(node.clientAddress == "flags-2.flags:7001")
        #expect(node.listen == .init(peer: "[::]:7101", client: "0.0.0.0:7001"))
        #expect(node.credentials == .init(authority: "/ca", certificate: "/crt", key: "/key"))
        #expect(node.allowsDrills && node.clientThreads == 2 && node.web == nil)
        #expect(node.standalone == nil)
    }

    @Test(arguments: [
        ("BANDERA__CLUTSER", "a", "clutser"), ("BANDERA__WEB__", "a", "names no setting"),
        ("BANDERA__TLS", #"{"ca": "#, "BANDERA__TLS"), ("BANDERA__NODE", "1", "replaces"),
        ("BANDERA__GROUP__COUNT", "65", "from 1 to 64"), ("BANDERA__HOST", "a", "single node"),
        ("BANDERA__GROUP__COUNT", "2", "the ordinal 2"),
        ("BANDERA__GROUP__PEER", "flags:7101", "must contain {ordinal}"),
        ("BANDERA__DATA", "/data/{ORDINAL}", "misspelled placeholder"),
    ])
    func aMistakeIsNamed(variable: String, value: String, words: String) {
        let variables = Self.group.merging([variable: value]) { $1 }
        let error = #expect(throws: NodeError.self) {
            try NodeConfiguration.load(path: nil, variables: variables, hostName: "flags-2")
        }
        #expect(error?.message.contains(words) == true, "\(error?.message ?? "")")
    }

    @Test func aHostNameNeedsAnOrdinal() {
        let error = #expect(throws: NodeError.self) {
            try NodeConfiguration.load(path: nil, variables: Self.group, hostName: "402817")
        }
        #expect(error?.message.contains("group.ordinal") == true)
    }

    @Test func aSingleNodeServesOtherMachinesOnlyWithAHost() throws {
        let local = try NodeConfiguration.load(path: nil, variables: ["HOME": "/nowhere"])
        #expect(local.data == "/nowhere/.local/state/bandera/single")
        #expect(local.listen.client == "127.0.0.1:7001" && local.web?.address == "127.0.0.1:7201")
        let variables = ["BANDERA__DATA": "/nowhere", "BANDERA__HOST": "flags.example.com"]
        let open = try NodeConfiguration.load(path: nil, variables: variables)
        #expect(
            open.listen.client == "0.0.0.0:7001" && open.clientAddress == "flags.example.com:7001"
        )
        #expect(open.web?.origin(of: open.local) == "https://flags.example.com:7201")
    }
}
