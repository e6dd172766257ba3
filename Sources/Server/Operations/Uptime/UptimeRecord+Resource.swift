package import FlagStore
package import Flags

/// The record as a resource of the platform.
extension UptimeRecord {
    private static let kind = "uptime"
    private static let name = "cluster"

    /// The resource that holds the record; `nil` before the first write.
    package static func resource(in store: FlagStore) -> Resource? {
        store.resource(self.kind, self.name, of: "")
    }

    package init?(in store: FlagStore) {
        guard let resource = Self.resource(in: store) else { return nil }
        self.init(resource.unrecorded)
    }

    package init(_ document: Value) {
        self.init(since: 0)
        self.term = UInt64(clamping: document.stored("term").whole)
        self.cluster = Track(document.stored("cluster"))
        for region in document.stored("regions").elements {
            guard case .string(let name) = region.stored("name") else { continue }
            self.regions[name] = Track(region.stored("track"))
        }
        self.leaders = document.stored("leaders").elements.map { leader in
            var node: UInt64?
            if case .string(let digits) = leader.stored("node") { node = UInt64(digits) }
            return Leader(
                node: node ?? 0,
                since: leader.stored("since").whole,
                outage: leader.stored("outage").whole
            )
        }
    }

    package var document: Value {
        let regions: [Value] = self.regions.sorted { $0.key < $1.key }.map {
            .document(["name": .string($0.key), "track": $0.value.document])
        }
        let leaders: [Value] = self.leaders.map {
            .document([
                "node": .string(String($0.node)), "since": .number(Double($0.since)),
                "outage": .number(Double($0.outage)),
            ])
        }
        return .document([
            "term": .number(Double(self.term)), "cluster": self.cluster.document,
            "regions": .array(regions), "leaders": .array(leaders),
        ])
    }

    /// The command that stores the record, unless another leader has written since `revision`.
    package func command(replacing revision: Revision) -> Command {
        let resource = Resource(
            kind: Self.kind,
            name: Self.name,
            unrecorded: self.document,
            revision: revision
        )
        let change = ResourceChange(edits: [ResourceEdit(resource: resource)])
        return .tenancy(TenancyCommand(kind: .changeResources(change)))
    }
}

extension UptimeRecord.Track {
    fileprivate init(_ document: Value) {
        self.init(
            since: document.stored("since").whole,
            through: document.stored("through").whole,
            isDown: document.stored("down") == .bool(true)
        )
        let numbers = document.stored("days").elements.map(\.whole)
        for index in stride(from: 1, to: numbers.count, by: 2) {
            self.days[numbers[index - 1]] = numbers[index]
        }
    }

    fileprivate var document: Value {
        let days: [Int64] = self.days.sorted { $0.key < $1.key }.flatMap { [$0.key, $0.value] }
        return .document([
            "since": .number(Double(self.since)), "through": .number(Double(self.through)),
            "down": .bool(self.isDown), "days": .array(days.map { .number(Double($0)) }),
        ])
    }
}

extension Value {
    fileprivate func stored(_ name: String) -> Value {
        guard case .object(let fields) = self else { return .null }
        return fields.first { $0.name == name }?.value ?? .null
    }

    fileprivate var elements: [Value] { if case .array(let all) = self { all } else { [] } }

    fileprivate var whole: Int64 {
        if case .number(let number) = self { Int64(exactly: number) ?? 0 } else { 0 }
    }
}
