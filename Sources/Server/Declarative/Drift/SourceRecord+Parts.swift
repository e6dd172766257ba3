internal import FlagStore
internal import Flags

extension SourceRecord {
    /// The record of a whole segment, if release 0.4 has recorded its parts.
    ///
    /// - Parameter lookup: finds the record of a segment or a part by its key.
    init?(joiningPartsOf segment: SegmentDefinition, _ lookup: (String) -> SourceRecord?) {
        guard let root = lookup(segment.key),
            lookup(segment.partKeys[0])?.hashes[ObjectFields.existence] != nil,
            let stored = try? segment.divided()
        else { return nil }
        self = root
        let file = ObjectFields(segment.document)
        for name in [ObjectFields.included, Flag.Field.rules.rawValue] {
            let isSame = stored.allSatisfy {
                lookup($0.key)?.matches(name, in: ObjectFields($0.document)) == true
            }
            self.hashes[name] = isSame ? Self.hash(of: name, in: file) : "unknown"
        }
    }
}
