internal import BanderaCrypto
internal import BanderaValues
package import Gateway

/// The modules for web pages and the example shop, embedded in the program.
package enum BrowserFiles {
    static let folders = ["sdk", "shop"]

    /// Each file and its entity tag, by path.
    private static let files = {
        var files: [String: (file: PanelAssets.File, tag: String)] = [:]
        for folder in BrowserFiles.folders {
            for (name, file) in EmbeddedFiles.files(in: folder) {
                let path = name == "shop.html" ? folder : "\(folder)/\(name)"
                files[path] = (file, String(SHA256.hex(file.body).prefix(32)))
            }
        }
        return files
    }()

    /// The file that a request asks for; `nil` if it asks for something else.
    package static func response(for request: WebRequest) -> WebResponse? {
        guard request.verb == "GET",
            let (file, tag) = self.files[request.address.path.joined(separator: "/")]
        else { return nil }
        if request.address.path == ["shop"], !request.prefix.isEmpty {
            // The page has two addresses, with and without a final slash, so its links cannot be relative.
            let page = String(decoding: file.body, as: UTF8.self)
                .replacing("=\"/", with: "=\"\(request.prefix)/")
            return PanelAssets.File(file.type, Array(page.utf8)).response(
                to: request,
                caching: "no-cache"
            )
        }
        var response = file.response(to: request, caching: "public, max-age=300")
        response.headers += [
            // Weak, because the compressed and the plain form share it.
            ("etag", "W/\"\(tag)\""),
            // Browsers load modules with CORS.
            ("access-control-allow-origin", "*"),
        ]
        return request.hasTag(tag) ? WebResponse(status: 304, headers: response.headers) : response
    }
}
