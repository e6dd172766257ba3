internal import CWebAssets

/// The files that `CWebAssets` embeds in the program.
enum EmbeddedFiles {
    /// Media types, by file extension.
    private static let types: [Substring: String] = [
        "css": PanelAssets.stylesheet,
        "html": "text/html; charset=utf-8",
        "js": "text/javascript; charset=utf-8",
        "svg": "image/svg+xml",
        "woff2": "font/woff2",
    ]

    /// The files of a folder, by name.
    static func files(in folder: String) -> [String: PanelAssets.File] {
        var files: [String: PanelAssets.File] = [:]
        var index = 0
        while let asset = unsafe bandera_asset_at(index)?.pointee {
            index += 1
            let path = unsafe String(cString: asset.path).split(separator: "/")
            guard path[0] == folder else { continue }
            let type = path[1].split(separator: ".").last.flatMap { self.types[$0] }
            let body = unsafe Array(UnsafeBufferPointer(start: asset.bytes, count: asset.count))
            files[String(path[1])] = PanelAssets.File(type ?? "text/plain; charset=utf-8", body)
        }
        return files
    }
}
