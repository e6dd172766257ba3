internal import Flags
internal import Glibc

/// The setting `group`: nodes that share one configuration, and differ in the ordinal of their host name.
///
/// The first member with ordinal 0 has the id 1. Its successors have 101, 201 and so on. Certificates
/// therefore prove that their holder is a node of the cluster, and the node says which one.
package struct NodeGroup: Sendable, Equatable {
    /// The difference between the ids of a member and its successor; more than a cluster has members.
    static let idStep: UInt64 = 100
    private static let placeholder = "{ordinal}"
    private static let names = [
        "count", "peer", "client", "regions", "zones", "ordinal", "replace_lost",
    ]

    /// Whether a node with an empty data folder removes its predecessor from the cluster.
    let replacesLost: Bool

    /// The name of this machine or container.
    package static var hostName: String {
        var bytes = [CChar](repeating: 0, count: 256)
        guard unsafe gethostname(&bytes, bytes.count - 1) == 0 else { return "" }
        return String(
            decoding: bytes.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) },
            as: UTF8.self
        )
    }

    /// Replaces `group` in the settings by `members`, `node` and `listen`; `nil` if there is none.
    init?(expanding settings: inout SettingsDocument, hostName: String) throws {
        guard settings["group"] != .null else { return nil }
        let group = try DocumentReader(settings["group"], "group", Self.names)
        for name in ["members", "node", "join"] {
            try NodeConfiguration.require(
                settings[name] == .null,
                "\"group\" replaces \"\(name)\": remove one of them"
            )
        }
        let count: Int = try group.whole("count")
        try NodeConfiguration.require(
            (1...NodeLimits.membersMax).contains(count),
            "\"group.count\" must be from 1 to \(NodeLimits.membersMax)"
        )
        let ordinal = try group.wholeIfAny("ordinal", as: Int.self) ?? Self.ordinal(of: hostName)
        try NodeConfiguration.require(
            (0..<count).contains(ordinal),
            "this node has the ordinal \(ordinal), but \"group.count\" is \(count): ordinals "
                + "begin at 0, and must be less than the count"
        )
        self.replacesLost = try group.bool("replace_lost", default: false)
        settings["group"] = .null
        settings.replace(Self.placeholder, with: "\(ordinal)")
        try NodeConfiguration.require(
            !settings.value.json.lowercased().contains("{ord"),
            "a setting has a misspelled placeholder: write \(Self.placeholder)"
        )
        let members = try (0..<count).map { try Self.member($0, of: group) }
        settings["members"] = .array(members.map(\.value))
        settings["node"] = members[ordinal]["id"]
        for port in ["peer", "client"] {
            // The own name can still lead to the address of an earlier container.
            guard case .string(let address) = members[ordinal][port],
                let endpoint = SocketEndpoint(address), endpoint.hasHostName
            else { continue }
            settings.suggest("listen.\(port)", "0.0.0.0:\(endpoint.port)")
        }
    }

    private static func ordinal(of hostName: String) throws(NodeError) -> Int {
        let parts = hostName.prefix { $0 != "." }.split(separator: "-")
        guard parts.count > 1, let ordinal = parts.last.flatMap({ Int($0) }) else {
            throw NodeError(
                .configuration,
                "configuration: the host name \"\(hostName)\" does not end in an ordinal, as "
                    + "bandera-0 does: change it, or set \"group.ordinal\""
            )
        }
        return ordinal
    }

    private static func member(_ ordinal: Int, of group: DocumentReader) throws -> SettingsDocument
    {
        var member = SettingsDocument()
        member["id"] = .string("\(ordinal + 1)")
        for port in ["peer", "client"] {
            let pattern = try group.text(port)
            try NodeConfiguration.require(
                pattern.contains(Self.placeholder),
                "\"group.\(port)\" must contain \(Self.placeholder), as in "
                    + "bandera-\(Self.placeholder).bandera:\(port == "peer" ? 7101 : 7001)"
            )
            member[port] = .string(pattern)
        }
        let label = String(try group.text("peer").prefix { $0 != "." && $0 != ":" })
        let isName = label.contains(Self.placeholder)
        member["name"] = .string(isName ? label : "member-\(Self.placeholder)")
        member.replace(Self.placeholder, with: "\(ordinal)")
        member["region"] = .string(try Self.item(ordinal, of: "regions", in: group) ?? "local")
        member["zone"] = .string(try Self.item(ordinal, of: "zones", in: group) ?? "")
        return member
    }

    /// The entry of an ordinal in a list that repeats; the list is an array or has commas.
    private static func item(
        _ ordinal: Int,
        of name: String,
        in group: DocumentReader
    ) throws(FlagsError) -> String? {
        let items: [String]
        if let text = try? group.text(name) {
            items = text.split { $0 == "," || $0 == " " }.map(String.init)
        } else {
            items = try group.texts(name)
        }
        return items.isEmpty ? nil : items[ordinal % items.count]
    }
}

extension SocketEndpoint {
    /// Whether the host is a name that other machines look up.
    var hasHostName: Bool {
        self.host != "localhost" && !self.host.contains(":")
            && self.host.contains(where: \.isLetter)
    }
}
