internal import BanderaChecksum
internal import FlagStore
package import Flags

/// An applied change set, as far as it changes flags and segments in the scope of a channel.
package struct ReportedChangeSet: Hashable, Sendable {
    /// One change.
    struct Part: Hashable, Sendable {
        let row: UInt64
        let key: String
        let action: String
    }

    let id: Revision
    let source: String
    package let revisions: ClosedRange<Revision>
    /// The number of changes.
    package let count: Int
    let counts: [ChangeTally]
    /// Sorted, without the organization.
    let environments: [String]
    /// The first changes of flags.
    let flagChanges: [Part]
    /// The keys, each once.
    let flags: [String]
    let segments: [String]
    /// The counts as people read them, in which a long list is one segment.
    let objectCounts: [ChangeTally]

    init(_ set: ChangeSet, parts: [HistoryLink]) {
        func keys(of kind: String) -> [String] {
            var seen: Set<String> = []
            return parts.filter { $0.kind == kind && seen.insert($0.subject).inserted }.map(
                \.subject
            )
        }
        self.id = set.id
        self.source = set.source
        self.count = parts.count
        self.revisions = min(set.firstRevision, set.revision)...set.revision
        self.counts = parts.reduce(into: []) { $0.add($1.action, $1.kind) }
        self.environments = Set(parts.map(\.environment)).sorted()
        self.flagChanges = parts.filter { $0.kind == "flag" }.prefix(NotificationLimits.keysMax)
            .map { Part(row: $0.id, key: $0.subject, action: $0.action) }
        self.flags = keys(of: "flag")
        self.segments = keys(of: "segment")
        var lists: Set<[String]> = []
        self.objectCounts = parts.filter {
            $0.kind != "segment"
                || lists.insert([$0.environment, SegmentDefinition.shownKey(of: $0.subject)])
                    .inserted
        }.reduce(into: []) { $0.add($1.action, $1.kind) }
    }

    /// The sum of its `objectCounts`.
    var objectCount: Int { self.objectCounts.reduce(0) { $0 + Int($1.count) } }

    /// The member `change_set` of a webhook.
    var document: Value {
        .document([
            "id": .whole(self.id.rawValue), "source": .text(self.source),
            "count": .whole(UInt64(self.count)), "counts": .documents(self.counts),
            "environments": .texts(self.environments),
            "flags": .texts(Array(self.flags.prefix(NotificationLimits.keysMax))),
            "segments": .texts(Array(self.segments.prefix(NotificationLimits.keysMax))),
        ])
    }
}
