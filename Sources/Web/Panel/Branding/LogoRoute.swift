internal import BanderaCrypto
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Service
internal import Views

/// Serves uploaded logos at `/panel/_logo/ORGANIZATION/FINGERPRINT`.
enum LogoRoute {
    /// No organization can have this name.
    static let folder = "_logo"

    /// The address of an organization's logo, uploaded or not; empty if it has none.
    static func link(of organization: Organization) -> String {
        guard let logo = EmbeddedLogo(url: organization.branding.logo) else {
            return organization.branding.logo
        }
        return PanelAddress.link([self.folder, organization.id, logo.fingerprint])
    }

    /// The logo is public only on the organization's own host, whose sign-in page shows it.
    static func response(
        at path: [String],
        for request: WebRequest,
        _ backend: any SignInBackend
    ) async throws(Status) -> WebResponse {
        let anonymous = await backend.state().view
        let session = PanelVisit(request, backend.settings).credentials.session
        let hosted = anonymous.organization(hosting: request)
        guard path.count == 3,
            let organization = hosted?.id == path[1]
                ? hosted : try? anonymous.view(session: session).organization(path[1]),
            let logo = EmbeddedLogo(url: organization.branding.logo), logo.fingerprint == path[2]
        else { throw Status(code: .notFound) }
        return WebResponse(
            status: 200,
            headers: [
                ("content-type", logo.format.rawValue), ("x-content-type-options", "nosniff"),
                // An SVG that is opened as a page runs no script, loads nothing and has no origin.
                (
                    "content-security-policy",
                    "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:"
                ),
                ("cross-origin-resource-policy", "same-origin"),
                ("cache-control", "private, max-age=31536000, immutable"),
            ],
            body: logo.bytes
        )
    }
}

extension EmbeddedLogo {
    /// Recognizes an image by its contents; `nil` for other files.
    init?(image bytes: [UInt8]) {
        guard let format = Self.format(of: bytes) else { return nil }
        let digits = Base64Address.encode(bytes).replacing("-", with: "+").replacing("_", with: "/")
        self.init(
            format: format,
            base64: (digits + String(repeating: "=", count: (3 - bytes.count % 3) % 3))[...]
        )
    }

    /// The image.
    var bytes: [UInt8] {
        Base64Address.decode(
            String(decoding: self.digits, as: UTF8.self).replacing("+", with: "-").replacing(
                "/",
                with: "_"
            )
        ) ?? []
    }

    /// Changes with the image.
    var fingerprint: String { String(SHA256.hex(Array(self.url.utf8)).prefix(12)) }

    private static func format(of bytes: [UInt8]) -> Format? {
        if bytes.starts(with: [0x89] + "PNG\r\n".utf8) { return .png }
        if bytes.starts(with: [0xFF, 0xD8, 0xFF]) { return .jpeg }
        if bytes.starts(with: "RIFF".utf8), bytes.dropFirst(8).starts(with: "WEBP".utf8) {
            return .webp
        }
        // The first element, after the XML declaration, comments and the document type.
        let root = bytes.split(separator: UInt8(ascii: "<"), omittingEmptySubsequences: false)
            .dropFirst().first {
                !$0.starts(with: "?".utf8) && !$0.starts(with: "!".utf8)
            }
        return root?.starts(with: "svg".utf8) == true ? .svg : nil
    }
}
