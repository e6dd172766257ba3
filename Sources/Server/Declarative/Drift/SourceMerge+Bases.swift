internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// The record with which the files of an object are compared.
extension SourceMerge {
    mutating func joinRecords(of item: DesiredState.PlacedSegment) {
        let place = item.environment
        let name = { SourceRecord.name(of: ChangedObject(.segment, $0, in: place.environment)) }
        guard !self.current.isDivided(item.definition, in: place),
            let whole = SourceRecord(joiningPartsOf: item.definition, { self.own(name($0)) })
        else { return }
        self.stored[name(item.definition.key)] = whole
        self.obsolete.formUnion(item.definition.partKeys.map(name))
    }

    /// A segment that somebody has created again is not the one that the source has pruned.
    mutating func forgetPruning(of item: DesiredState.PlacedSegment, _ hasRun: HasRun) {
        let (place, key) = (item.environment, item.definition.key)
        let name = SourceRecord.name(of: ChangedObject(.segment, key, in: place.environment))
        guard let record = self.own(name), record.hashes[ObjectFields.existence] == nil,
            record.sets[ObjectFields.existence].map({ hasRun($0, false) }) ?? true,
            self.current.segments[place]?[key] != nil
        else { return }
        self.stored[name] = nil
    }

    /// Nor is an object that somebody has created while the source's creation of it waited.
    mutating func forgetCreation(
        before change: ObjectChange,
        _ hasRun: HasRun,
        _ isOwed: IsOwed
    ) {
        let (name, whole) = (SourceRecord.name(of: change.object), ObjectFields.existence)
        guard let record = self.own(name), let set = record.sets[whole], !hasRun(set, false),
            record.hashes[whole] != nil, record.earlier[whole] == nil, change.after != .null,
            ObjectFields(change.before)[whole] != nil, isOwed(set, change.object, nil)
        else { return }
        self.stored[name] = nil
    }

    func own(_ name: String) -> SourceRecord? {
        self.stored[name].flatMap { $0.source == self.request.sourceName ? $0 : nil }
    }

    /// The base of a segment that no source has sent, unless its file is an export, whose author saw its IDs.
    func adoption(
        of object: ChangedObject,
        in file: ObjectFields,
        _ change: ObjectChange?
    ) -> SourceRecord? {
        guard object.kind == .segment, let change, !self.exportedSegments.contains(object),
            self.stored[SourceRecord.name(of: object)] == nil
        else { return nil }
        return SourceRecord(
            source: self.request.sourceName,
            adopting: ObjectFields(change.before),
            for: file
        )
    }
}
