internal import Backups
internal import Flags

/// Prints backups.
enum BackupRendering {
    /// The fields of `document`, for help texts.
    static let fields = "file, format, cluster, revision, created_at, version, bytes, encrypted"

    /// - Parameter resumed: the first revision of a restored cluster.
    static func document(_ header: BackupHeader, file: String, resumed: Revision? = nil) -> Document
    {
        var rows = [
            ["FILE", file], ["CLUSTER", header.cluster], ["REVISION", header.revision.description],
            ["CREATED", header.createdAt.rfc3339], ["VERSION", header.version],
            ["BYTES", "\(header.bytes)"], ["ENCRYPTED", FlagRendering.yesNo(header.isEncrypted)],
        ]
        if let resumed { rows.append(["RESUMED REVISION", resumed.description]) }
        return Document(text: Table([.words("FIELD"), .words("VALUE")], rows: rows).text) { json in
            json.beginObject()
            json.member("file", file)
            json.member("format", BackupHeader.format)
            header.describe(to: &json)
            json.member("encrypted", header.isEncrypted)
            if let resumed { json.member("resumed_revision", resumed.rawValue) }
            json.endObject()
        }
    }

    /// The scheduled backups in the folder at `address`.
    static func list(_ backups: [BackupName], in address: String) -> Document {
        let table = Table(
            [.words("NAME"), .words("CLUSTER"), .words("CREATED"), .numbers("REVISION")],
            rows: backups.map { [$0.text, $0.cluster, $0.time.rfc3339, "\($0.revision)"] }
        )
        let text = backups.isEmpty ? "There are no scheduled backups in \(address)" : table.text
        return Document(text: text) { json in
            json.beginObject()
            json.name("backups")
            json.beginArray()
            for backup in backups {
                json.beginObject()
                json.member("name", backup.text)
                json.member("file", address + backup.text)
                json.member("cluster", backup.cluster)
                json.member("revision", backup.revision)
                json.member("created_at", backup.time.rfc3339)
                json.endObject()
            }
            json.endArray()
            json.endObject()
        }
    }

    /// The answer of `cluster restore --if-empty` that has changed nothing.
    static func skipped(because reason: String) -> Document {
        Document(text: "Nothing was restored: \(reason).") { json in
            json.beginObject()
            json.member("skipped", reason)
            json.endObject()
        }
    }
}
