internal import Flags
internal import Markup

/// The white label of an organization, with a preview in both themes.
struct BrandingPage: PanelPage {
    let context: PanelContext
    private let organization: Organization

    init(_ context: PanelContext) async throws {
        self.context = context
        self.organization = try context.existing(context.organization)
    }

    private var branding: Branding { self.organization.branding }

    var scripts: [String] { ["branding.js"] }

    var contents: HTML {
        let name = self.organization.title
        return """
            <div class="head"><div><h1>\(self.title)</h1><p class="any">\
            \(self.say("How the members of \(name) see the panel.", "Cómo ven el panel los miembros de \(name)."))</p></div></div>
            \(self.readOnlyNotice(.manageTenancy))
            <form class="brandcols" id="branding" method="post" action="\(self.link(to: SaveBrandingAction.self))" \
            enctype="multipart/form-data" data-edit><div class="object">\(PanelForm.base(self.organization, and: self.branding))
            \(self.nameField(self.organization.name))\(self.colour)\(self.logo)\(self.host)\(self.language)</div>
            <section class="looks" aria-label="\(self.say("Preview", "Vista previa"))">
            \(self.preview("light", self.say("Light theme", "Tema claro")))\(self.preview("dark", self.say("Dark theme", "Tema oscuro")))</section>
            \(self.saveBar(needs: .manageTenancy))</form>
            """
    }

    private var colour: HTML {
        let colour = BrandColour(self.branding.primaryColor) ?? BrandColour(BrandColour.standard)
        let names = [
            self.say("White text on buttons", "Texto blanco en botones"),
            self.say("Links in the light theme", "Enlaces en el tema claro"),
            self.say("Links in the dark theme", "Enlaces en el tema oscuro"),
        ]
        let ratios = zip(names, colour?.contrasts ?? []).map { name, ratio -> HTML in
            "<li>\(PanelIcon.good.html(class: "i good"))\(name) <b class=\"num\"><span data-ratio>\(self.format.decimal(ratio))</span> : 1</b></li>"
        }
        let minimum = self.format.decimal(4.5)
        let hint = self.say(
            "The panel darkens or lightens the colour where text would be hard to read. The minimum is \(minimum) : 1.",
            "El panel oscurece o aclara el color donde el texto sería difícil de leer. El mínimo es \(minimum) : 1."
        )
        return """
            <div class="field"><label for="colour">\(self.say("Brand colour", "Color de la marca"))</label><span class="colour">
            <input class="scripted" type="color" value="\(colour?.text ?? "")" aria-label="\(self.say("Pick a colour", "Elegir un color"))">
            <input class="code" id="colour" name="colour" value="\(self.branding.primaryColor)" placeholder="\(BrandColour.standard)" \
            pattern="#?([0-9a-fA-F]{3}){1,2}" spellcheck="false" autocomplete="off"></span>
            <ul class="ratios" data-decimal-sign="\(minimum.filter { !$0.isNumber })">\(ratios)</ul><small>\(hint)</small></div>
            """
    }

    private var logo: HTML {
        let isUploaded = EmbeddedLogo(url: self.branding.logo) != nil
        let size = FlagsLimits.logoBytesMax / 1_000
        let hint = self.tell(
            "SVG, PNG, JPEG or WebP, up to \(size) KB. <span class=\"scripted\">Larger images are scaled down.</span> Height in the panel: 24 px.",
            "SVG, PNG, JPEG o WebP, hasta \(size) KB. <span class=\"scripted\">Las imágenes más grandes se reducen.</span> Altura en el panel: 24 px."
        )
        let keep: HTML = """
            <label><input type="checkbox" name="keep_logo" checked> \(self.say("Keep the uploaded logo", "Conservar el logotipo subido"))</label>
            """
        let address = HTML.field(
            self.say("Or the URL of a logo", "O la URL de un logotipo"),
            "logo_url",
            isUploaded ? "" : self.branding.logo,
            "type=\"url\" pattern=\"https://.+\" placeholder=\"https://\" maxlength=\"\(FlagsLimits.addressBytesMax)\""
        )
        return """
            <label class="field">\(self.say("Logo", "Logotipo"))<input type="file" name="logo" data-bytes-max="\(FlagsLimits.logoBytesMax)" \
            accept="\(EmbeddedLogo.Format.allCases.map(\.rawValue).joined(separator: ","))"><small>\(hint)</small></label>
            \(if: isUploaded, keep)\(address)
            """
    }

    private var host: HTML {
        let advice = self.whoMay(.managePlatform)
        let hint = self.say(
            "The sign-in page shows this branding on this host. It needs a DNS record and a TLS certificate.",
            "La página de acceso muestra esta marca en este dominio. Necesita un registro DNS y un certificado TLS."
        )
        return .field(
            self.say("Host", "Dominio"),
            "host",
            self.branding.host,
            "placeholder=\"flags.example.com\" maxlength=\"\(FlagsLimits.hostBytesMax)\"\(if: advice != nil, " disabled")",
            hint: "\(hint) \(advice ?? "")"
        )
    }

    private var language: HTML {
        let locale = self.branding.locale
        // The option of the current language keeps the tag as it is, such as `es-MX`.
        let isSpanish = Language(tag: locale) == .spanish
        let choices = [
            (isSpanish ? "en" : locale, "English"), (isSpanish ? locale : "es", "Español"),
        ]
        let hint = self.say(
            "For browsers that ask for neither English nor Spanish.",
            "Para navegadores que no piden inglés ni español."
        )
        return """
            <label class="field">\(self.say("Default language", "Idioma predeterminado"))\
            <select name="locale">\(HTML.options(choices, chosen: locale))</select><small>\(hint)</small></label>
            """
    }

    private func preview(_ theme: String, _ caption: String) -> HTML {
        let entries = [PanelSection.flags, .releases, .analytics].map { section -> HTML in
            let (icon, name) = section.label(in: self.format.language)
            return "<span\(if: section == .flags, " class=\"here\"")>\(icon: icon)\(name)</span>"
        }
        return """
            <figure><figcaption>\(caption)</figcaption><div class="preview" data-theme="\(theme)" aria-hidden="true">
            <div class="pside"><div class="brand">\(PanelBrand(self.organization).mark)</div>\(entries)</div>
            <div class="pmain"><b>Flags</b><span class="button go">\(self.say("New flag", "Nuevo flag"))</span>
            <p><span data-accent>new_search</span>\(HTML.bar(0.7))</p><p><span data-accent>new_invoices</span>\(HTML.bar(0.25))</p></div></div></figure>
            """
    }
}
