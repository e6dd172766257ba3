internal import Flags
internal import Markup

/// Changes the name, colour, logo, host and default language of the current organization.
struct SaveBrandingAction: PanelAction {
    static let name = "save-branding"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let current = try self.existing(self.context.organization)
        var (organization, branding) = (current, current.branding)
        organization.name = form["name"]
        branding.primaryColor = try self.colour(form["colour"], current: branding.primaryColor)
        branding.logo = try self.logo(form, current: branding.logo)
        branding.locale = form["locale"]
        if form.has("host") { branding.host = form["host"].lowercased() }
        organization = try form.merge(organization, with: current)
        organization.branding = try form.merge(branding, with: current.branding)
        var change = self.saving(
            .putOrganization(organization),
            named: current.id,
            basedOn: current.revision
        )
        change.title = self.say("Change the branding", "Cambiar la marca")
        change.effect = self.say(
            "Members see it when they next open a page.",
            "Los miembros la verán al abrir otra página."
        )
        // A new address reloads the stylesheet and the logo, which are not live parts of a page.
        change.destination = { self.link(.branding, query: [("saved", $0.description)]) }
        return change
    }

    private func colour(_ text: String, current: String) throws(InputError) -> String {
        if text.isEmpty || text == current { return text }
        guard let colour = BrandColour(text) else {
            throw InputError(
                self.say(
                    "Write the colour in hexadecimal, such as #0a7d3c.",
                    "Escribe el color en hexadecimal, como #0a7d3c."
                ),
                field: "colour"
            )
        }
        return colour.text
    }

    /// An upload replaces an address, and an address replaces an earlier upload.
    private func logo(_ form: PanelForm, current: String) throws(InputError) -> String {
        let file = form.file("logo")
        if file.isEmpty {
            return form["logo_url"].isEmpty && form.has("keep_logo") ? current : form["logo_url"]
        }
        guard file.count <= FlagsLimits.logoBytesMax, let logo = EmbeddedLogo(image: file) else {
            let size = FlagsLimits.logoBytesMax / 1_000
            throw InputError(
                self.say(
                    "The logo must be an SVG, PNG, JPEG or WebP file of up to \(size) KB. For a larger one, enter its https URL.",
                    "El logotipo debe ser un archivo SVG, PNG, JPEG o WebP de hasta \(size) KB. Si es más grande, escribe su URL https."
                ),
                field: "logo"
            )
        }
        return logo.url
    }
}
