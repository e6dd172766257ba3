package import BanderaClientProtocol
package import FlagStore
package import Flags

/// The replicated list of the nodes' files of events, by which a cluster notices that one is gone.
package struct EventCustody: Equatable, Sendable {
    /// The file of one node.
    package struct Holding: Equatable, Sendable {
        let origin: Int64
        let storage: String
        /// Whether the node can go without a loss.
        package var isHandedOver = false

        package init(origin: Int64, storage: String) {
            (self.origin, self.storage) = (origin, storage)
        }
    }

    private static let kind = "event_custody"
    private static let name = "nodes"

    package private(set) var holdings: [UInt64: Holding] = [:]
    /// When each cause was last noticed.
    private var incidents: [String: Int64] = [:]
    private let revision: Revision

    package init(in store: FlagStore) {
        let resource = store.resource(Self.kind, Self.name, of: "")
        self.revision = Self.revision(in: store)
        func rows(_ name: String) -> [DocumentReader] {
            let values = try? DocumentReader(
                opening: resource?.unrecorded ?? .object([]),
                "the custody"
            ).values(name)
            return values?.compactMap { try? DocumentReader(opening: $0, "a row") } ?? []
        }
        for row in rows("nodes") {
            guard let node = try? UInt64(row.text("node")),
                let origin: Int64 = try? row.whole("origin"), let storage = try? row.text("storage")
            else { continue }
            self.holdings[node] = Holding(origin: origin, storage: storage)
            self.holdings[node]?.isHandedOver =
                (try? row.bool("handed_over", default: false)) == true
        }
        for row in rows("incidents") {
            guard let cause = try? row.text("cause"), let time: Int64 = try? row.whole("time")
            else { continue }
            self.incidents[cause] = time
        }
    }

    /// The revision of the list, which is cheaper than reading it.
    package static func revision(in store: FlagStore) -> Revision {
        store.resource(Self.kind, Self.name, of: "")?.revision ?? .zero
    }

    /// Stores it, unless another node has changed it meanwhile.
    package var command: Command {
        let nodes = self.holdings.sorted { $0.key < $1.key }.map {
            Value.document([
                "node": .string("\($0)"), "origin": .number(Double($1.origin)),
                "storage": .string($1.storage), "handed_over": .bool($1.isHandedOver),
            ])
        }
        let incidents = self.incidents.sorted(by: <).map {
            Value.document(["cause": .string($0), "time": .number(Double($1))])
        }
        let resource = Resource(
            kind: Self.kind,
            name: Self.name,
            unrecorded: .document(["nodes": .array(nodes), "incidents": .array(incidents)]),
            revision: self.revision
        )
        return .tenancy(
            TenancyCommand(
                kind: .changeResources(ResourceChange(edits: [ResourceEdit(resource: resource)]))
            )
        )
    }

    /// The losses that a node's present file shows.
    package func losses(shownBy holding: Holding, of node: UInt64) -> [EventIncident.Cause] {
        guard let old = self.holdings[node] else { return [] }
        let hasLeftEngine = ![holding.storage, SQLDialect.sqlite.rawValue].contains(old.storage)
        return (old.origin == holding.origin ? [] : [.nodeLost])
            + (hasLeftEngine ? [.engineChanged] : [])
    }

    /// Enters the file of a node.
    package mutating func register(_ holding: Holding, of node: UInt64, now: Timestamp) {
        for cause in self.losses(shownBy: holding, of: node) { self.record(cause, now: now) }
        self.holdings[node] = holding
    }

    /// Strikes the files of the nodes that are no longer members.
    package mutating func keep(_ members: [UInt64], now: Timestamp) {
        for (node, holding) in self.holdings where !members.contains(node) {
            if !holding.isHandedOver { self.record(.nodeLost, now: now) }
            self.holdings[node] = nil
        }
    }

    package mutating func record(_ cause: EventIncident.Cause, now: Timestamp) {
        self.incidents[cause.rawValue] = now.milliseconds
    }

    /// Takes the incidents that another node knows.
    package mutating func learn(_ incidents: [EventIncident]) {
        self.incidents.merge(
            incidents.map { ($0.cause, $0.time.milliseconds) },
            uniquingKeysWith: max
        )
    }

    /// The incidents that can have cost events from a time on.
    package func incidents(since start: Timestamp) -> [EventIncident] {
        self.incidents.filter { $0.value >= start.milliseconds }.sorted(by: <).map {
            EventIncident(cause: $0, time: Timestamp(milliseconds: $1))
        }
    }
}
