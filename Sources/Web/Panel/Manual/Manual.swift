internal import BanderaValues
internal import BanderaWire
internal import Gateway
internal import Markup
internal import Synchronization

/// Serves the pages of the manual to everybody, at addresses that keep their relative links working.
package final class Manual: Sendable {
    /// No organization can have this name.
    static let folder = "_manual"
    private static let index = "README.md"
    private static let imageTypes: [Substring: String] = [
        "png": "image/png", "svg": "image/svg+xml",
    ]

    private let files: [String: [UInt8]]
    private let rendered = Mutex<[String: HTML]>([:])

    /// - Parameter files: by their paths in the folder `Documentation`.
    package init(files: [String: [UInt8]]) { self.files = files }

    /// Whether a file is a page or an image.
    package static func includes(_ path: String) -> Bool {
        path.hasSuffix(".md") || self.imageType(of: path) != nil
    }

    private static func imageType(of path: String) -> String? {
        path.split(separator: ".").last.flatMap { self.imageTypes[$0] }
    }

    /// The address of a page such as `Guides/Panel.md`.
    static func link(_ page: String, in language: Language) -> String {
        let path = language.either(page, "es/" + page).split(separator: "/").map(String.init)
        return PanelAddress.link([Self.folder] + path)
    }

    func response(at parts: [String], for visit: PanelVisit) throws(Status) -> WebResponse {
        guard !self.files.isEmpty else { throw Status(code: .notFound, message: .noManual) }
        guard !parts.isEmpty else {
            return .redirect(to: Self.link(Self.index, in: visit.language()))
        }
        // An encoded slash would render the page, for everybody, with the links of another folder.
        guard !parts.contains(where: { $0.contains("/") }) else { throw Status(code: .notFound) }
        let path = parts.joined(separator: "/")
        let isSpanish = parts[0] == "es"
        guard let bytes = self.files[path] else {
            let english = parts.dropFirst().joined(separator: "/")
            guard isSpanish, self.files[english] != nil else { throw Status(code: .notFound) }
            return .redirect(to: Self.link(english, in: .english))
        }
        if let type = Self.imageType(of: path) {
            let headers: [WebResponse.Field] = [
                ("content-type", type), ("x-content-type-options", "nosniff"),
                ("cache-control", "public, max-age=3600"),
                (
                    "content-security-policy",
                    "default-src 'none'; style-src 'unsafe-inline'; sandbox"
                ),
            ]
            return WebResponse(status: 200, headers: headers, body: bytes)
        }
        let source = String(decoding: bytes, as: UTF8.self)
        let contents = self.rendered.withLock { pages in
            let page = pages[path] ?? Markdown { self.has($0, from: parts) }.html(source)
            pages[path] = page
            return page
        }
        let language: Language = isSpanish ? .spanish : .english
        let title = String(source.prefix { $0 != "\n" }.drop { $0 == "#" }).trimmed
        let document = PanelDocument(language: language, title: title, theme: visit.theme)
        let body: HTML = """
            <nav aria-label="Manual"><a href="\(PanelAddress.home)">Panel</a>\
            <a href="\(Self.link(Self.index, in: language))">\(language.either("Contents", "Índice"))</a></nav>
            <main>\(contents)</main>
            """
        return .page(document.html(body, class: "manual"))
    }

    /// Whether the manual has the target of a relative link.
    private func has(_ target: String, from page: [String]) -> Bool {
        var path = page.dropLast().map { $0[...] }
        for part in target.prefix(while: { $0 != "#" }).split(separator: "/") {
            if part != ".." {
                path.append(part)
            } else if path.popLast() == nil {
                return false
            }
        }
        return self.files[path.joined(separator: "/")] != nil
    }
}

extension PanelView {
    /// A link to a page of the manual in the reader's language; it opens beside the panel.
    func manualLink(_ label: HTML, to page: String, _ attributes: HTML = "") -> HTML {
        "<a href=\"\(Manual.link(page, in: self.format.language))\" target=\"manual\" \(attributes)>\(label)</a>"
    }

    /// The link to the page of the manual about the open section.
    var helpLink: HTML {
        let page: String =
            switch self.context.address.section {
            case .overview, .analytics, .report, .platform, .cluster: "PanelMonitoring"
            case .plans, .companies, .branding, .organizations: "PanelAdministration"
            case .releases: "ReleaseManagement"
            case .experiments: "Experiments"
            case .people: "SigningIn"
            case .notifications: "Channels"
            case .audit: "AuditLog"
            default: "Panel"
            }
        let name = self.say("Manual for this page", "Manual de esta página")
        return self.manualLink(
            PanelIcon.info.html,
            to: "Guides/\(page).md",
            "class=\"icon help\" title=\"\(name)\" aria-label=\"\(name)\""
        )
    }
}
