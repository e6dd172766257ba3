internal import Advice
internal import BanderaClientProtocol
internal import Flags

/// Prints segments.
enum SegmentRendering {
    /// One segment: name and value in rows, or its document.
    static func document(_ segment: Segment) -> Document {
        let definition = segment.definition
        let rules = definition.rules.map(\.text)
        let rows: [(String, String)] = [
            ("KEY", definition.key), ("NAME", definition.name),
            ("DESCRIPTION", definition.description),
            ("ATTRIBUTE", definition.attribute),
            ("INCLUDED", definition.included.shortList { $0 }),
            ("EXCLUDED", definition.excluded.shortList { $0 }),
            ("RULES", rules.joined(separator: "; ")),
            ("CREATED", "\(segment.createdAt.rfc3339) \(segment.createdBy)"),
            ("UPDATED", "\(segment.updatedAt.rfc3339) \(segment.updatedBy)"),
            ("REVISION", segment.revision.description),
        ]
        let table = Table(
            [.words("FIELD"), .words("VALUE")],
            rows: rows.filter { !$0.1.isEmpty }.map { [$0.0, $0.1] }
        )
        return Document(table: table, json: segment.document)
    }

    /// Several segments, a row each.
    static func document(_ response: SegmentsResponse) -> Document {
        let table = Table(
            [
                .words("KEY"), .words("NAME"), .words("OF"),
                .numbers("INCLUDED"), .numbers("EXCLUDED"),
                .numbers("RULES"), .words("UPDATED"),
                .numbers("REVISION"),
            ],
            rows: response.segments.map { segment in
                let definition = segment.definition
                return [
                    definition.key, definition.name,
                    definition.attribute.isEmpty ? "user" : definition.attribute,
                    String(definition.included.count),
                    String(definition.excluded.count), String(definition.rules.count),
                    segment.updatedAt.rfc3339, segment.revision.description,
                ]
            }
        )
        return Document(table: table, json: response)
    }
}
