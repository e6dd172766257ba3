internal import BanderaValues
package import Gateway
internal import WebAssets

/// Serves the shared files at addresses that change with them, so that browsers can keep them.
package enum AssetRoute {
    /// No organization can have this name.
    private static let folder = "_assets"

    /// The address of a file.
    static func link(_ name: String) -> String {
        PanelAddress.link([Self.folder, PanelAssets.version]) + "/" + name
    }

    /// The file that a request asks for; `nil` if it asks for something else.
    package static func response(for request: WebRequest) -> WebResponse? {
        let path = request.address.path.dropFirst(PanelAddress.root.count)
        guard request.verb == "GET", path.count == 3, path.first == self.folder,
            let name = path.last,
            let file = PanelAssets.files[name] ?? PanelBrand.sheet(named: name)
        else { return nil }
        // During an upgrade, pages of another release ask for their files.
        let isCurrent = path.dropFirst().first == PanelAssets.version
        let age = isCurrent ? "31536000, immutable" : "60"
        return file.response(to: request, caching: "public, max-age=" + age)
    }
}
