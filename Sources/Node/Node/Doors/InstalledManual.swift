internal import FoundationEssentials
internal import Panel

/// The manual that lies near the program: in its package, or in the checkout in which it was built.
enum InstalledManual {
    private static let folders = [
        "share/doc/bandera/Sources/Documentation", "Sources/Documentation",
    ]

    /// Read at the first request; empty if there is none.
    static let shared = Manual(files: InstalledManual.folder.map(InstalledManual.files) ?? [:])

    private static var folder: String? {
        let program = try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        let parts = (program ?? "").split(separator: "/")
        return parts.indices.reversed()
            .flatMap { end in
                self.folders.map { "/\(parts[..<end].joined(separator: "/"))/\($0)" }
            }
            .first { FileManager.default.fileExists(atPath: "\($0)/Guides/Panel.md") }
    }

    private static func files(in folder: String) -> [String: [UInt8]] {
        // A folder that is itself a symbolic link would appear empty.
        let folder = URL(fileURLWithPath: folder).resolvingSymlinksInPath().path
        var files: [String: [UInt8]] = [:]
        for path in (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
        where Manual.includes(path) {
            let file = "\(folder)/\(path)"
            // A symbolic link could publish any file that the node can read.
            guard (try? FileManager.default.destinationOfSymbolicLink(atPath: file)) == nil else {
                continue
            }
            files[path] = FileManager.default.contents(atPath: file).map { Array($0) }
        }
        return files
    }
}
