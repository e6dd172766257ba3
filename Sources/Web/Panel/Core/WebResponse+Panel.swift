internal import BanderaValues
internal import Gateway
internal import Markup

extension WebResponse {
    private static let privateHeaders: [Field] = [
        ("cache-control", "private, no-store"), ("x-content-type-options", "nosniff"),
    ]

    /// A page, or a part of one, under the Content-Security-Policy of the panel.
    static func page(_ html: HTML, status: Int = 200, brand: PanelBrand = PanelBrand(nil)) -> Self {
        let policy =
            "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; "
            + "img-src \(brand.imageSources); connect-src 'self'; form-action 'self'; "
            + "base-uri 'none'; frame-ancestors 'none'"
        return WebResponse(
            status: status,
            headers: self.privateHeaders + [
                ("content-type", "text/html; charset=utf-8"),
                ("content-security-policy", policy), ("referrer-policy", "same-origin"),
            ],
            body: Array(html.text.utf8)
        )
    }

    /// An object for a script.
    static func json(_ members: KeyValuePairs<String, Value>) -> Self {
        WebResponse(
            status: 200,
            headers: self.privateHeaders + [("content-type", "application/json")],
            body: Array(Value.document(members).json.utf8)
        )
    }

    /// A file that the browser saves.
    static func download(_ name: String, type: String, _ body: [UInt8]) -> Self {
        WebResponse(
            status: 200,
            headers: self.privateHeaders + [
                ("content-type", type),
                ("content-disposition", "attachment; filename=\"\(WebAddress.encode(name))\""),
            ],
            body: body
        )
    }

    static func redirect(to link: String, _ headers: [Field] = []) -> Self {
        WebResponse(status: 303, headers: [("location", link)] + self.privateHeaders + headers)
    }
}
