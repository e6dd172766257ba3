internal import FoundationEssentials
internal import Glibc
internal import RaftStorage

/// The certificate that a node has during a drill, beside its data.
///
/// The node goes by two links. Afterwards they lead to its own files, so that it notices when those are
/// renewed.
struct DrillCertificate: Sendable {
    private static let (certificateName, keyName) = ("drill.pem", "drill-key.pem")
    private static let issued = ".issued"

    private let folder: String
    /// What the node reads.
    var certificate: String { "\(self.folder)/\(Self.certificateName)" }
    var key: String { "\(self.folder)/\(Self.keyName)" }

    init(in folder: String) { self.folder = folder }

    /// Has the node go by this certificate and its key.
    func use(_ certificate: String, key: String) throws(NodeError) {
        do throws(StorageError) {
            let files = PosixFileSystem()
            for (name, text) in [(Self.certificateName, certificate), (Self.keyName, key)] {
                try files.replace(name + Self.issued, in: self.folder, by: Array(text.utf8))
            }
        } catch {
            throw NodeError(.storage, "\(error)")
        }
        try Self.link(self.certificate, to: Self.certificateName + Self.issued)
        try Self.link(self.key, to: Self.keyName + Self.issued)
    }

    /// Has the node go by its own files again.
    func follow(_ own: NodeConfiguration.Credentials) throws(NodeError) {
        try Self.link(self.certificate, to: Self.absolute(own.certificate))
        try Self.link(self.key, to: Self.absolute(own.key))
        for path in [self.certificate, self.key] { unsafe _ = unlink(path + Self.issued) }
    }

    /// Removes what is left of a drill.
    func remove() {
        for path in [self.certificate, self.key] {
            unsafe _ = unlink(path)
            unsafe _ = unlink(path + Self.issued)
        }
    }

    /// Makes or exchanges a link in one step.
    private static func link(_ path: String, to target: String) throws(NodeError) {
        let draft = "\(path).draft"
        unsafe _ = unlink(draft)
        guard unsafe symlink(target, draft) == 0, unsafe rename(draft, path) == 0 else {
            throw NodeError(.storage, "cannot make the link \(path)")
        }
    }

    private static func absolute(_ path: String) -> String {
        path.hasPrefix("/") ? path : FileManager.default.currentDirectoryPath + "/" + path
    }
}
