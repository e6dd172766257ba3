internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Markup
internal import Service
internal import Views

/// The side bar: sections, preferences, and the person who has signed in.
struct PanelNavigation: PanelView {
    let context: PanelContext
    private var isClusterUnhealthy = false

    /// The key that opens a section after `G`.
    private static let keys: [PanelSection: String] = [
        .overview: "o", .flags: "f", .releases: "r", .plans: "p", .segments: "s", .analytics: "a",
        .cluster: "c", .experiments: "e",
    ]

    init(_ context: PanelContext) { self.context = context }

    /// Also asks for the cluster's health, to mark its entry while that is not good.
    init(asking context: PanelContext) async {
        self.context = context
        guard context.may(open: .cluster), let status = try? await context.ask(StatusRequest())
        else { return }
        self.isClusterUnhealthy =
            ClusterHealth(status: status, language: context.format.language).level != .good
    }

    var html: HTML {
        """
        <nav class="side" id="nav" popover aria-label="Panel">
        <a class="brand" href="\(PanelAddress.link([self.environment.organization]))">\(PanelBrand(self.context.organization).mark)</a>
        \(self.sections)
        <div class="prefs">\(self.otherLanguage)
        <fieldset class="seg themes scripted"><legend class="sr">\(self.say("Theme", "Tema"))</legend>
        \(self.theme("auto", .auto, self.say("As the system", "Como el sistema")))
        \(self.theme("light", .sun, self.say("Light", "Claro")))
        \(self.theme("dark", .moon, self.say("Dark", "Oscuro")))</fieldset></div>
        \(self.me)
        </nav>
        """
    }

    var sections: HTML {
        let open = PanelSection.navigation.filter(self.context.may(open:))
        let groups = NavigationGroup.allCases.map { group -> HTML in
            let entries = open.filter { NavigationGroup($0) == group }.map(self.entry)
            guard !entries.isEmpty else { return "" }
            let id = "group-\(group.rawValue)"
            return """
                <p id="\(id)"\(if: group == .daily, " class=\"sr\"")>\(group.name(in: self.format.language))</p>\
                <ul aria-labelledby="\(id)">\(entries)</ul>
                """
        }
        return "<div id=\"sections\">\(groups)</div>"
    }

    var otherLanguage: HTML {
        PanelDocument.otherLanguage(than: self.format.language) {
            self.link(changing: ["lang": $0])
        }
    }

    private func entry(_ section: PanelSection) -> HTML {
        let (icon, name) = section.label(in: self.format.language)
        let here = self.context.address.section
        let isHere = section == (here == .newFlag ? .flags : here)
        let number = self.number(in: section) ?? 0
        let warning: HTML = """
            \(PanelIcon.warn.html(class: "i warn"))<span class="sr">\(self.say("Warning", "Aviso"))</span>
            """
        return """
            <li><a href="\(self.link(section))" data-go="\(Self.keys[section] ?? "")"\(if: isHere, " aria-current=\"page\"")>\
            \(icon: icon)<span>\(name)</span>\
            \(if: number > 0, "<span class=\"count\">\(self.format.whole(number))</span>")\
            \(if: section == .cluster && self.isClusterUnhealthy, warning)</a></li>
            """
    }

    private func number(in section: PanelSection) -> Int? {
        let (store, id) = (self.store, self.environment)
        return switch section {
        case .flags: store.view(of: id)?.unarchivedCount
        case .releases: store.releases(in: id, includeFinished: false).count
        case .approvals:
            store.proposals(in: id, includeFinished: false).count
                + store.releases(in: id, includeFinished: false).count(where: \.lacksApproval)
        case .experiments:
            store.experiments(in: id).count { $0.experiment.isRunning && !$0.experiment.isRelease }
        case .alerts: self.alerts(includeAcknowledged: false).count
        default: nil
        }
    }

    private func theme(_ value: String, _ icon: PanelIcon, _ name: String) -> HTML {
        """
        <label title="\(name)"><input type="radio" name="theme" value="\(value)"\
        \(if: value == self.context.visit.theme, " checked")><span class="sr">\(name)</span>\(icon: icon)</label>
        """
    }

    private var me: HTML {
        let name = self.person(self.context.caller.actor)
        let words = name.prefix { $0 != "@" }.split { !$0.isLetter && !$0.isNumber }
        let initials = String(words.prefix(2).compactMap(\.first)).uppercased()
        let role = self.context.caller.authority.role(in: self.environment.environment)
        let settings = PanelSection.settings.label(in: self.format.language)
        return """
            <details class="menu above me">
            <summary><span class="face" aria-hidden="true">\(initials)</span><span class="two">\
            <b>\(name)</b><small>\(self.name(of: role))</small></span>\(icon: .updown)</summary>
            <div class="sheet"><a href="\(self.link(.settings))">\(icon: settings.icon)\(settings.name)</a>
            <button class="scripted" type="button" commandfor="keys" command="show-modal">\(icon: .key)\
            \(self.say("Keyboard shortcuts", "Atajos de teclado"))<kbd>?</kbd></button>
            <form method="post" action="\(PanelAddress.link(["sign-out"]))">\
            <button>\(icon: .out)\(self.say("Sign out", "Salir"))</button></form></div>
            </details>
            """
    }
}
