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
}
