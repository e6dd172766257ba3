internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import WebAssets

/// How an organization's pages look.
struct PanelBrand {
    private let organization: Organization?

    init(_ organization: Organization?) { self.organization = organization }

    /// The name in the titles of pages: the organization's, if it has a logo or a host.
    var name: String {
        guard let organization = self.organization,
            !organization.branding.logo.isEmpty || !organization.branding.host.isEmpty
        else { return "Panel 365" }
        return organization.title
    }

    /// The contents of `.brand`.
    var mark: HTML {
        let logo = self.organization.map(LogoRoute.link) ?? ""
        guard !logo.isEmpty else { return "\(icon: .mark)<span>\(self.name)</span>" }
        return "<img src=\"\(logo)\" alt=\"\(self.name)\" height=\"24\">"
    }

    /// The sources of `img-src` in the Content-Security-Policy.
    ///
    /// `data:` is for the preview of a chosen file. Of a logo's URL only the validated host and port are used.
    var imageSources: String {
        let parts = (self.organization?.branding.logo ?? "").split(maxSplits: 2) {
            "/?#".contains($0)
        }
        return "'self' data:"
            + (parts.count > 1 && parts[0] == "https:" ? " https://\(parts[1])" : "")
    }

    /// Elements of `head`: the colour has a stylesheet of its own, as inline styles are forbidden.
    var head: HTML {
        let colour = self.organization?.branding.primaryColor.dropFirst() ?? ""
        let sheet = AssetRoute.link("brand-\(colour.lowercased()).css")
        return """
            <link rel="icon" href="\(AssetRoute.link("mark.svg"))">
            \(if: Self.isColour(colour), "<link rel=\"stylesheet\" href=\"\(sheet)\">")
            """
    }

    /// The stylesheet of a colour; `nil` for the name of another file.
    static func sheet(named name: String) -> PanelAssets.File? {
        let colour = name.dropFirst("brand-".count).prefix(6)
        guard self.isColour(colour), name == "brand-\(colour).css" else { return nil }
        return PanelAssets.File(
            PanelAssets.stylesheet,
            Array(":root,.preview{--brand:#\(colour)}".utf8)
        )
    }

    private static func isColour(_ digits: Substring) -> Bool {
        digits.utf8.count == 6 && digits.allSatisfy { $0.isASCII && $0.isHexDigit }
    }
}

extension Organization {
    /// The name, or else the id.
    var title: String { self.name.isEmpty ? self.id : self.name }
}
