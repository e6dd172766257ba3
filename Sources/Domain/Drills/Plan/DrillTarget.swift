/// A voter of the cluster on which a drill runs.
package struct DrillNode: Hashable, Codable, Sendable {
    package var id: UInt64
    package var name: String
    package var region: String
    package var isLeader: Bool

    package init(id: UInt64, name: String, region: String, isLeader: Bool) {
        self.id = id
        self.name = name
        self.region = region
        self.isLeader = isLeader
    }
}

/// The nodes that a fault is for, by the part that they have when it begins.
package enum DrillTarget: Hashable, Sendable {
    case leader
    /// One that follows, in another region than the leader if there is any.
    case follower
    case node(UInt64)
    case region(String)
    case regionOfLeader
    /// As many as the cluster can lose, the leader among them.
    case minority
    /// One more than that.
    case majority
    case all
    /// All, one after the other, the leader last.
    case each

    /// Reads `leader`, `node 2`, `region MX` and so on; `nil` when it is none of them.
    package init?(_ text: String) {
        let words = text.split(separator: " ")
        switch (words.first, words.count) {
        case ("leader", 1): self = .leader
        case ("follower", 1): self = .follower
        case ("minority", 1): self = .minority
        case ("majority", 1): self = .majority
        case ("all", 1): self = .all
        case ("each", 1): self = .each
        case ("node", 2):
            guard let id = UInt64(words[1]), id > 0 else { return nil }
            self = .node(id)
        case ("region", 2): self = .region(String(words[1]))
        case ("region", 4) where words[1...] == ["of", "the", "leader"]: self = .regionOfLeader
        default: return nil
        }
    }

    /// The texts that are read, for errors and help.
    package static let forms =
        "leader, follower, node ID, region NAME, region of the leader, minority, majority, all, each"

    /// The text that is read.
    package var text: String {
        switch self {
        case .leader: "leader"
        case .follower: "follower"
        case .node(let id): "node \(id)"
        case .region(let name): "region \(name)"
        case .regionOfLeader: "region of the leader"
        case .minority: "minority"
        case .majority: "majority"
        case .all: "all"
        case .each: "each"
        }
    }

    /// The nodes, in the order in which they fail; none when there is no such node.
    package func nodes(among voters: [DrillNode]) -> [DrillNode] {
        let leadersFirst = voters.filter(\.isLeader) + voters.filter { !$0.isLeader }
        guard let leader = leadersFirst.first else { return [] }
        let followers = leadersFirst.dropFirst()
        let spare = (voters.count - 1) / 2
        return switch self {
        case .leader: [leader]
        case .follower:
            (followers.first { $0.region != leader.region } ?? followers.first).map { [$0] } ?? []
        case .node(let id): voters.filter { $0.id == id }
        case .region(let name): voters.filter { $0.region == name }
        case .regionOfLeader: voters.filter { $0.region == leader.region }
        case .minority: Array(leadersFirst.prefix(spare))
        case .majority: Array(leadersFirst.prefix(spare + 1))
        case .all: leadersFirst
        case .each: Array(followers) + [leader]
        }
    }
}
