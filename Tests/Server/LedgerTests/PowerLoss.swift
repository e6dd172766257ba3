import FoundationEssentials

/// What would be left of a ledger's files after a power loss.
///
/// After each sync of a file whose path contains "power-loss", the file's bytes are kept as
/// `….synced`, which is all that is certain to survive.
enum PowerLoss {
    /// Call before the ledger is opened.
    static func install() { ShimmedDisk.install() }

    static func synced(_ path: String) {
        guard path.contains("power-loss") else { return }
        let bytes = FileManager.default.contents(atPath: path) ?? Data()
        try? bytes.write(to: URL(filePath: path + ".synced"))
    }
}
