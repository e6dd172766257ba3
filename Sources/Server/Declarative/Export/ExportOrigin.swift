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

    /// Earlier releases refuse a member `source`, so that it follows the name of the cluster.
    var document: Value {
        let name = self.source.isEmpty ? self.cluster : "\(self.cluster)#\(self.source)"
        return .document(["cluster": .text(name), "revision": .revision(self.revision)])
    }

    init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "the member 'exported'", Self.names)
        self.cluster = try reader.text("cluster", default: "")
        self.revision = try reader.revision("revision")
        self.source = try reader.text("source", default: "")
        guard let mark = self.cluster.firstRange(of: "#sha256-") else { return }
        self.source = String(self.cluster[mark.lowerBound...].dropFirst())
        self.cluster = String(self.cluster[..<mark.lowerBound])
    }

    private static let comment = "# source: "

    /// The start of an export in YAML, with the source in a comment so that earlier releases recognize their cluster.
    var yaml: String {
        let known = ExportOrigin(cluster: self.cluster, revision: self.revision).document
        return YAMLText.text(["exported": known]) + "  \(Self.comment)\(self.source)\n"
    }

    /// The source in the comment of a YAML text; empty without one.
    static func source(inYAML text: [UInt8]) -> String {
        var start = 0
        while let found = text.index(of: "#", from: start) {
            start = found + 1
            guard text[found...].starts(with: "\(Self.comment)sha256-".utf8) else { continue }
            let word = text[(found + Self.comment.utf8.count)...].prefix { $0 > 0x20 }
            return String(decoding: word, as: UTF8.self)
        }
        return ""
    }
}
