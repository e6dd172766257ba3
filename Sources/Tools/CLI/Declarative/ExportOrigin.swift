internal import BanderaCrypto
internal import Flags

/// The cluster, the place and the revision that a file was exported from.
struct ExportOrigin: Hashable, Documented {
    /// Its name; empty for the cluster that the file is applied to.
    var cluster: String
    var revision: Revision
    /// The fingerprint of the environment or the organization; empty in exports of earlier releases.
    var source: String

    private static let names = ["cluster", "revision", "source"]

    init(cluster: String, revision: Revision, source: String = "") {
        self.cluster = cluster
        self.revision = revision
        self.source = source
    }

    /// Identifies an environment or an organization without its name, which people replace in the file.
    static func fingerprint(_ name: String) -> String {
        "sha256-\(SHA256.hex(Array(name.utf8)).prefix(16))"
    }

    /// Whether the export was made of this environment, so that it has its changes up to `revision`.
    func covers(_ place: EnvironmentID) -> Bool {
        self.source.isEmpty
            || [place.description, place.organization].map(Self.fingerprint).contains(self.source)
    }

    var document: Value {
        let known = Value.document([
            "cluster": .text(self.cluster), "revision": .revision(self.revision),
        ])
        return self.source.isEmpty ? known : .document(known, and: ["source": .string(self.source)])
    }

    init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "the member 'exported'", Self.names)
        self.cluster = try reader.text("cluster", default: "")
        self.revision = try reader.revision("revision")
        self.source = try reader.text("source", default: "")
    }
}
