package import BanderaClientProtocol
internal import FlagStore
internal import Flags

extension AuditRow {
    /// One change of one segment, which can have a row for each of its parts.
    package struct SegmentChange: Hashable {
        fileprivate let revision: Revision
        fileprivate let environment: String
        fileprivate let key: String
    }

    /// Its subject, with a segment in place of the part that stores some of its IDs.
    package var wholeSubject: String {
        guard self.kind == ChangedObject.Kind.segment.rawValue,
            SegmentDefinition.wholeKey(ofPart: self.subject) != nil,
            let document = try? JSONReader.value(self.after.isEmpty ? self.before : self.after)
        else { return self.subject }
        return SegmentDefinition.wholeKey(of: self.subject, in: document)
    }

    /// `nil` for other objects than segments.
    package var segmentChange: SegmentChange? {
        guard self.kind == ChangedObject.Kind.segment.rawValue else { return nil }
        return SegmentChange(
            revision: self.changeSet == .zero ? self.revision : self.changeSet,
            environment: self.environment,
            key: self.wholeSubject
        )
    }
}

extension [AuditRow] {
    /// The rows as people read them: one for each change of a segment, in place of those of its parts.
    package var joiningSegments: [AuditRow] {
        let changes = self.map(\.segmentChange)
        var groups = Dictionary(grouping: self.indices) { changes[$0] }
        return self.indices.flatMap { index -> [AuditRow] in
            guard let change = changes[index] else { return [self[index]] }
            let rows = groups.removeValue(forKey: change)?.map { self[$0] } ?? []
            return (try? rows.joined(as: change.key)).map { [$0] } ?? rows
        }
    }

    /// One row for some of a segment; `nil` if they do not mention its parts.
    private func joined(as key: String) throws -> AuditRow? {
        let part = SegmentDefinition(key: key).partKeys[0]
        let root = self.first { $0.subject == key }
        guard var joined = root ?? self.first, Set(self.map(\.subject)).count == self.count,
            self.contains(where: { $0.subject != key })
                || [joined.before, joined.after].contains(where: { $0.contains(part) })
        else { return nil }
        let rows = try self.map {
            let difference = try Difference($0)
            return ($0.subject, SegmentRow(before: difference.before, after: difference.after))
        }
        let row = try SegmentRow(joining: Dictionary(rows) { $1 }, of: key)
        let sides = [row.before, row.after].map { $0 == .null ? "" : $0.json }
        (joined.subject, joined.before, joined.after) = (key, sides[0], sides[1])
        if root == nil { joined.action = HistoryAction.update.rawValue }
        return joined
    }
}
