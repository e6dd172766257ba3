internal import BanderaClientProtocol
package import FlagStore
package import Flags

/// The records of all sources of an organization.
package struct SourceRecords: Sendable {
    /// The resources of each record, by its name.
    let resources: [String: [Resource]]
    /// The change sets of sources that have not been applied.
    private let unapplied: Set<Revision>
    /// The present IDs of the schedules that somebody has moved since they were recorded.
    private let moved: [Revision: Revision]

    package init(of organization: String, in store: FlagStore) {
        let all = store.resources(Resource.sourceKind, of: organization)
        self.resources = Dictionary(grouping: all) { SourceRecord.owner(of: $0.name) }
        let sets = (all.isEmpty ? [] : store.changeSets(of: organization)).filter {
            !$0.sourceName.isEmpty
        }
        self.unapplied = Set(sets.filter { $0.state != .applied }.map(\.id))
        self.moved = sets.movedSchedules(by: sets.successors)
    }

    /// Reads a record, with the present IDs of its sets.
    func record(in resources: [Resource]) -> SourceRecord? {
        var record = SourceRecord(resources)
        if !self.moved.isEmpty { record?.follow(self.moved) }
        return record
    }

    /// The elements that its source has sent for an object; `nil` if it has no source.
    package func elements(of object: ChangedObject) -> SentElements? {
        let resources = self.resources[SourceRecord.name(of: object)] ?? []
        return self.record(in: resources).map {
            var record = $0
            record.sets = record.sets.filter { self.unapplied.contains($0.value) }
            return SentElements(
                record,
                of: object.kind,
                at: resources.map(\.revision).max() ?? .zero
            )
        }
    }
}
