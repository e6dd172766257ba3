internal import Flags

/// The cluster and the revision that a file was exported from.
struct ExportOrigin: Hashable, Documented {
    /// Its name; empty for the cluster that the file is applied to.
    var cluster: String
    var revision: Revision

    private static let names = ["cluster", "revision"]

    init(cluster: String, revision: Revision) {
        self.cluster = cluster
        self.revision = revision
    }

    var document: Value {
        .document(["cluster": .text(self.cluster), "revision": .revision(self.revision)])
    }

    init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "the member 'exported'", Self.names)
        self.cluster = try reader.text("cluster", default: "")
        self.revision = try reader.revision("revision")
    }
}
