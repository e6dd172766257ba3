internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// What surrounds every page: navigation, header and dialogs.
struct PanelFrame: PanelView {
    let context: PanelContext

    /// A page that stays current.
    func response(_ page: any PanelPage) async -> WebResponse {
        guard !self.context.wantsFragment else { return .page(page.contents) }
        let navigation = await PanelNavigation(asking: self.context)
        return self.document(
            page.title,
            self.main(of: page),
            navigation,
            scripts: page.scripts,
            status: 200
        )
    }

    /// A page that is shown once: a failure, or a step of a change.
    func response(title: String, _ contents: HTML, status: Int) -> WebResponse {
        guard !self.context.wantsFragment else { return .page(contents, status: status) }
        let main: HTML = "<main id=\"main\" tabindex=\"-1\">\(contents)</main>"
        return self.document(
            title,
            main,
            PanelNavigation(self.context),
            scripts: [],
            status: status
        )
    }

    /// The elements that a browser updates, each found by its id.
    func liveParts(of page: any PanelPage) async -> HTML {
        let navigation = await PanelNavigation(asking: self.context)
        return "\(navigation.sections)\(navigation.otherLanguage)\(self.main(of: page))"
    }

    private func main(of page: any PanelPage) -> HTML {
        let behind = self.tell(
            "<b>This node is cut off from the cluster or behind it.</b> The page may be outdated, and changes may fail.",
            "<b>Este nodo está aislado del clúster o atrasado.</b> La página puede estar desactualizada y los cambios pueden fallar."
        )
        return """
            <main id="main" class="\(page.style)" tabindex="-1" data-stream>\
            <div id="behind">\(if: self.context.isBehind, .notice(.warn, behind))</div>
            \(page.contents)
            </main>
            """
    }

    private func document(
        _ title: String,
        _ main: HTML,
        _ navigation: PanelNavigation,
        scripts: [String],
        status: Int
    ) -> WebResponse {
        let brand = PanelBrand(self.context.organization)
        let document = PanelDocument(
            language: self.format.language,
            title: title,
            theme: self.context.visit.theme,
            brand: brand,
            // Naming the imports of panel.js saves a round trip.
            scripts: ["dom.js", "live.js", "problems.js", "forms.js", "panel.js"] + scripts
        )
        let body: HTML = """
            <a class="skip" href="#main">\(self.say("Skip to the content", "Ir al contenido"))</a>
            \(navigation.html)
            \(self.header)
            \(main)
            \(PanelDialogs(context: self.context).html)
            """
        return .page(
            document.html(body, class: self.environment.isProduction ? "production" : ""),
            status: status,
            brand: brand
        )
    }

    // MARK: Header

    private var header: HTML {
        let search = self.say("Search or do", "Buscar o hacer")
        let hasEnvironment = self.store.hasEnvironment(self.environment)
        return """
            <header class="top">
            <button class="icon burger" type="button" popovertarget="nav" \
            aria-label="\(self.say("Menu", "Menú"))">\(icon: .menu)</button>
            <details class="menu where"><summary><span class="sr">\(self.say("You are in", "Estás en"))</span>\
            <b>\(self.context.organization?.title ?? "Bandera")</b> \
            \(if: hasEnvironment, self.badge(self.environment))\(icon: .updown)</summary>
            <div class="sheet"><h2>\(self.say("Environment", "Entorno"))</h2>\(self.environments)
            \(self.organizations)</div></details>
            <button class="find" type="button" aria-label="\(search)" commandfor="palette" command="show-modal">\
            \(icon: .search)<span>\(search)…</span><kbd aria-hidden="true">Ctrl K</kbd></button>
            <a class="pulse" href="\(self.link(.cluster))"><span class="beat" aria-hidden="true"></span>\
            <span class="yes">\(self.say("Live", "En vivo"))</span>\
            <span class="not">\(self.say("Not live, trying again", "Sin conexión, reintentando"))</span> \
            <span class="rev" data-revision>\(self.format.revision(self.store.applied))</span></a>
            \(self.helpLink)
            \(if: hasEnvironment, self.emergency)
            </header>
            """
    }

    private var emergency: HTML {
        let name = PanelSection.emergency.label(in: self.format.language).name
        return self.opener(
            "\(icon: .undo)<span class=\"long\">\(name)</span><span class=\"short\">\(self.say("Roll back", "Rollback"))</span>",
            dialog: "emergency",
            needs: .release,
            class: "button stop"
        )
    }

    private var environments: [HTML] {
        self.store.environments(of: self.environment.organization).map(\.id)
            .map {
                self.choice(
                    self.address(in: $0).link,
                    self.badge($0),
                    $0.environment,
                    isHere: $0 == self.environment
                )
            }
    }

    /// The same section in another environment; a flag stays open, or is offered for promotion.
    private func address(in other: EnvironmentID) -> PanelAddress {
        let here = self.context.address
        if here.section == .flags, let key = here.rest.first {
            if self.store.flag(other, FlagKey(key)) != nil {
                return PanelAddress(other, .flags, here.rest)
            }
            if here.rest.last == "environments"
                || self.store.flag(self.environment, FlagKey(key)) != nil
            {
                return PanelAddress(other, .flags, [key, "environments"])
            }
        }
        return PanelAddress(
            other,
            PanelSection.navigation.contains(here.section) ? here.section : .flags
        )
    }

    private var organizations: HTML {
        guard self.context.may(.managePlatform) else { return "" }
        let choices = self.store.organizations.prefix(PanelLimits.choicesMax).map {
            self.choice(
                PanelAddress.link([$0.id]),
                "<b>\($0.title)</b>",
                $0.id,
                isHere: $0.id == self.environment.organization
            )
        }
        return """
            <h2>\(self.say("Organization", "Organización"))</h2>\(choices)
            <a href="\(self.link(.platform))">\(self.say("All organizations", "Todas las organizaciones"))</a>
            """
    }

    private func choice(_ link: String, _ name: HTML, _ id: String, isHere: Bool) -> HTML {
        """
        <a href="\(link)"\(if: isHere, " aria-current=\"true\"")>\(name)<small>\(id)</small>\
        \(if: isHere, PanelIcon.check.html)</a>
        """
    }
}
