internal import Flags
internal import Markup

/// The HTML around a body.
struct PanelDocument {
    let language: Language
    let title: String
    var theme = "auto"
    var brand = PanelBrand(nil)
    var scripts: [String] = []

    func html(_ body: HTML, class name: String = "") -> HTML {
        """
        <!doctype html>
        <html lang="\(self.language.rawValue)" data-theme="\(self.theme)">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>\(self.title) · \(self.brand.name)</title>
        <link rel="stylesheet" href="\(AssetRoute.link("panel.css"))">
        \(self.brand.head)
        \(each: self.scripts, { "<script type=\"module\" src=\"\(AssetRoute.link($0))\"></script>" })
        </head>
        <body class="\(name)">
        \(body)
        </body>
        </html>

        """
    }

    /// A link to the same page in the other language.
    ///
    /// - Parameter link: the address for the code of a language.
    static func otherLanguage(
        than language: Language,
        link: (String) -> String = { "?lang=\($0)" }
    ) -> HTML {
        let (code, name) = (language.either("es", "en"), language.either("Español", "English"))
        return """
            <a class="lang" id="language" href="\(link(code))" hreflang="\(code)" lang="\(code)">\
            \(icon: .globe)\(name)</a>
            """
    }
}
