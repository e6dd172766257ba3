internal import FoundationEssentials
internal import Node

/// The permission of a newly configured cluster to start once with an empty data folder, as with `--initialize`.
///
/// The permission is a copy of the newly created CA certificate in the data folder. It is lost with
/// the disk, and does not apply if the machine is given the certificates of an existing cluster.
struct FirstStart {
    let configuration: NodeConfiguration

    private var path: String { Self.path(in: self.configuration.data) }

    /// The file of the permission in a data folder.
    static func path(in data: String) -> String { "\(data)/first-start.pem" }

    /// Whether the node may initialize its data folder.
    var isPermitted: Bool {
        guard let authority = FileManager.default.contents(atPath: self.path) else { return false }
        return authority
            == FileManager.default.contents(atPath: self.configuration.credentials.authority)
    }

    /// Removes the permission, if there is one.
    func complete() {
        try? FileManager.default.removeItem(atPath: self.path)
    }
}
