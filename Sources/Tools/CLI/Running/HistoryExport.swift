internal import BanderaChecksum
internal import Declarative
internal import Flags

/// The file format of `history export`: one row per line, oldest first.
enum HistoryExport {
    /// Reads the rows of a file.
    ///
    /// - Throws: for a line that is not a row.
    static func rows(_ bytes: [UInt8], path: String) throws(CommandFailure) -> [ChainedRow] {
        var rows: [ChainedRow] = []
        var number = 0
        guard let bytes = SavedText.utf8(bytes) else {
            throw .unreadable(path, FileTexts.notUTF8)
        }
        guard bytes.contains(where: { $0 > 0x20 }) else {
            throw .unreadable(path, FileTexts.fileIsEmpty)
        }
        for line in bytes.split(separator: UInt8(ascii: "\n")) {
            number += 1
            do throws(FlagsError) {
                rows.append(try self.row(line))
            } catch {
                throw .usage(
                    FileTexts.inFile(
                        path,
                        line: number,
                        "this line is not a row of a history export: \(error.message)"
                    )
                )
            }
        }
        return rows
    }

    private static let names = [
        "id", "revision", "organization", "environment", "kind", "subject", "time_ms", "actor",
        "token", "action", "reason", "before", "after", "previous_hash", "hash",
        "erased", "change_set",
    ]

    private static func row(_ line: ArraySlice<UInt8>) throws(FlagsError) -> ChainedRow {
        let reader = try DocumentReader(
            try JSONReader.value(Array(line)),
            "a history row",
            Self.names
        )
        let actor = Principal(
            actor: try reader.text("actor"),
            token: try reader.text("token", default: "")
        )
        return ChainedRow(
            link: HistoryLink(
                id: try reader.whole("id"),
                revision: try reader.whole("revision"),
                organization: try reader.text("organization"),
                environment: try reader.text("environment"),
                kind: try reader.text("kind"),
                subject: try reader.text("subject"),
                time: try reader.whole("time_ms"),
                actor: actor.text,
                action: try reader.text("action"),
                reason: try reader.text("reason"),
                before: try reader.text("before"),
                after: try reader.text("after")
            ),
            previousHash: try reader.text("previous_hash"),
            hash: try reader.text("hash"),
            isErased: try reader.bool("erased", default: false)
        )
    }
}
