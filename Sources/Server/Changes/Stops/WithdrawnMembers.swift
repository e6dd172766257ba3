internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// The new rules that a source gives a segment, which can bring back members whom a person has taken out.
struct WithdrawnMembers: Sendable {
    let place: EnvironmentID
    let start: SegmentDefinition
    let result: SegmentDefinition
    let sent: SentElements

    /// The refusal for the first that returns; `nil` if none does.
    func failure(_ ledger: Ledger, in store: FlagStore) throws(Status) -> FileFailure? {
        let (key, place) = (self.start.key, self.place)
        let name = "segment \(key) in \(place)"
        let listed = [self.start, self.result].map {
            Set($0.rules.joined().filter { $0.listedField == self.start.field }.flatMap(\.values))
        }
        let index = store.segments(of: place)
        let returning = listed[1].subtracting(listed[0]).filter {
            self.sent.contains($0, in: ObjectFields.included) && !index.ids(of: key).contains($0)
        }
        if let ids = returning.names { return WithdrawnIDs.failure(giving: name, to: ids) }
        var rules = RuleEdit(from: self.start, to: self.result)
        var returns = false
        let list = Flag.Field.rules.rawValue
        try Status.reading { () throws(LedgerError) in
            try ledger.visitChanges(
                of: ChangedObject(.segment, key, in: place.environment),
                in: place.organization,
                at: store.applied,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { row in
                let sent = (row.before[list].arrayItems ?? []).filter {
                    self.sent.contains($0, in: list)
                }
                let version = try? SegmentDefinition(
                    document: .object(of: ["key": .string(key), list: .array(sent)])
                )
                returns =
                    version?.rules.contains { rules.take($0, named: "", endedBy: row) == .returns }
                    == true
                return !returns && row.before != .null
            }
        }
        return returns ? RuleEdit.failure(ofRule: "a rule of \(name)") : nil
    }
}
