internal import BanderaTLS

/// The stylesheet, modules, icons and fonts of the panel, embedded in the program.
package enum PanelAssets {
    /// One file.
    package struct File: Sendable {
        /// The media type.
        package let type: String
        package let body: [UInt8]
        /// The body in the gzip format; `nil` if that is not smaller.
        package let compressed: [UInt8]?

        package init(_ type: String, _ body: [UInt8]) {
            self.type = type
            self.body = body
            self.compressed = Gzip.compress(body, level: 9)
        }
    }

    package static let stylesheet = "text/css; charset=utf-8"
    package static let script = "text/javascript; charset=utf-8"

    /// All files, by name.
    package static let files: [String: File] = [
        "panel.css": File(stylesheet, PackageResources.panel_css),
        "panel.js": File(script, PackageResources.panel_js),
        "charts.js": File(script, PackageResources.charts_js),
        "edit.js": File(script, PackageResources.edit_js),
        "copy.js": File(script, PackageResources.copy_js),
        "dom.js": File(script, PackageResources.dom_js),
        "live.js": File(script, PackageResources.live_js),
        "forms.js": File(script, PackageResources.forms_js),
        "icons.svg": File("image/svg+xml", PackageResources.icons_svg),
        "matrix.js": File(script, PackageResources.matrix_js),
        "import.js": File(script, PackageResources.import_js),
        "branding.js": File(script, PackageResources.branding_js),
        "mark.svg": File("image/svg+xml", PackageResources.mark_svg),
        "inter-400.woff2": File("font/woff2", PackageResources.inter_400_woff2),
        "inter-500.woff2": File("font/woff2", PackageResources.inter_500_woff2),
        "inter-600.woff2": File("font/woff2", PackageResources.inter_600_woff2),
        "OFL.txt": File("text/plain; charset=utf-8", PackageResources.OFL_txt),
    ]

    /// One fingerprint for all files, because they refer to each other by their plain names.
    package static let version: String = {
        let all = PanelAssets.files.sorted { $0.key < $1.key }.flatMap(\.value.body)
        return String(SHA256.hex(all).prefix(12))
    }()
}
