internal import BanderaClientProtocol
package import FlagStore
package import Flags

/// The records of all sources of an organization.
package struct SourceRecords: Sendable {
    /// The resources of each record, by its name.
    let resources: [String: [Resource]]

    package init(of organization: String, in store: FlagStore) {
        let all = store.resources(Resource.sourceKind, of: organization)
        self.resources = Dictionary(grouping: all) { SourceRecord.owner(of: $0.name) }
    }

    /// The elements that its source has sent for an object; `nil` if it has no source.
    package func elements(of object: ChangedObject) -> SentElements? {
        SourceRecord(self.resources[SourceRecord.name(of: object)] ?? []).map {
            SentElements($0, of: object.kind)
        }
    }
}
