internal import BanderaTLS
package import Gateway
internal import PanelAssets

/// The modules for web pages and the example shop, embedded in the program.
package enum BrowserFiles {
    private static let script = PanelAssets.script
    private static let declarations = "text/plain; charset=utf-8"

    /// The media type and content of each file, by path.
    private static let contents: [String: (type: String, body: [UInt8])] = [
        "sdk/bandera.js": (script, PackageResources.bandera_js),
        "sdk/bandera.d.ts": (declarations, PackageResources.bandera_d_ts),
        "sdk/gate.js": (script, PackageResources.gate_js),
        "sdk/gate.d.ts": (declarations, PackageResources.gate_d_ts),
        "sdk/openfeature.js": (script, PackageResources.openfeature_js),
        "sdk/openfeature.d.ts": (declarations, PackageResources.openfeature_d_ts),
        "sdk/react.js": (script, PackageResources.react_js),
        "sdk/react.d.ts": (declarations, PackageResources.react_d_ts),
        "shop": ("text/html; charset=utf-8", PackageResources.shop_html),
        "shop/shop.css": (PanelAssets.stylesheet, PackageResources.shop_css),
        "shop/shop.js": (script, PackageResources.shop_js),
        "shop/shop-data.js": (script, PackageResources.shop_data_js),
        "shop/shop-switcher.js": (script, PackageResources.shop_switcher_js),
    ]

    private static let files = contents.mapValues {
        (file: PanelAssets.File($0.type, $0.body), tag: String(SHA256.hex($0.body).prefix(32)))
    }

    /// The file that a request asks for; `nil` if it asks for something else.
    package static func response(for request: WebRequest) -> WebResponse? {
        guard request.verb == "GET",
            let (file, tag) = self.files[request.address.path.joined(separator: "/")]
        else { return nil }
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
