internal import FlagStore
internal import Flags
internal import Markup
internal import Service
internal import Views

/// Finds flags, segments, companies, actions and pages: the contents of the palette.
struct SearchPage: PanelPage {
    private typealias Entry = (icon: PanelIcon, name: String, note: String, link: String)

    let context: PanelContext
    private let search: TextSearch

    private static let entriesMax = 6

    init(_ context: PanelContext) {
        self.context = context
        self.search = TextSearch(context.parameter("q"))
    }

    var contents: HTML {
        let groups = [
            ("Flags", self.flags), (self.say("Go to", "Ir a"), self.pages),
            (self.say("Do", "Hacer"), self.actions),
            (self.say("Companies", "Empresas"), self.companies),
            (self.say("Segments", "Segmentos"), self.segments),
            (self.say("Organizations", "Organizaciones"), self.organizations),
        ].filter { !$0.1.isEmpty }
        // Enter opens the first entry, so a group with the exact name comes first.
        let typed = self.context.parameter("q").trimmed.lowercased()
        let isExact = { (group: (String, [Entry])) in group.1[0].name.lowercased() == typed }
        let sections = (groups.filter(isExact) + groups.filter { !isExact($0) }).map {
            name,
            entries -> HTML in
            """
            <section><h2>\(name)</h2>\
            \(each: entries, { "<a href=\"\($0.link)\">\(icon: $0.icon)<span>\($0.name)</span><small>\($0.note)</small></a>" })</section>
            """
        }
        let found: HTML =
            groups.isEmpty
            ? "<p class=\"none\">\(self.say("Nothing by that name.", "No hay nada con ese nombre."))</p>"
            : "\(sections)"
        return self.context.wantsFragment
            ? found
            : "<div class=\"head\"><h1>\(self.title)</h1></div><div class=\"palette\">\(found)</div>"
    }

    private func matching(_ entries: some Sequence<Entry>) -> [Entry] {
        entries.filter { self.search.matches([$0.name]) }
    }

    private var flags: [Entry] {
        let exact = FlagKey(self.context.parameter("q").trimmed)
        let keys =
            [exact]
            + FlagSelection(self.context).keys.prefix(Self.entriesMax).filter { $0 != exact }
        return keys.compactMap { self.store.flag(self.environment, $0) }.map { flag in
            let note = "\(self.flagWords.stateName(flag)), \(self.flagWords.percent(flag.rollout))"
            return (
                FlagWords.icon(flag), flag.key.rawValue, note, self.link(.flags, flag.key.rawValue)
            )
        }
    }

    private var pages: [Entry] {
        self.matching(
            (PanelSection.navigation + [.settings]).filter(self.context.may(open:)).map(self.entry)
        )
    }

    private func entry(_ section: PanelSection) -> Entry {
        let (icon, name) = section.label(in: self.format.language)
        return (icon, name, "", self.link(section))
    }

    private var actions: [Entry] {
        guard self.context.may(open: .flags) else { return [] }
        let all: [(AccessAction, Entry)] = [
            (.release, self.entry(.emergency)), (.prepare, self.entry(.newFlag)),
            (
                .release,
                (
                    .split, ExperimentStartPage(self.context).title, "",
                    self.link(.experiments, "new")
                )
            ),
            (
                .release,
                (
                    .steps, self.say("Start a release", "Iniciar un lanzamiento"), "",
                    self.link(.releases, "new")
                )
            ),
            (
                .readFlags,
                (
                    .person, self.say("Why did this user get this?", "¿Por qué recibió esto?"), "",
                    self.link(.playground)
                )
            ),
            (
                .prepare,
                (
                    .sets, self.say("New segment", "Nuevo segmento"), "",
                    self.link(.segments, query: [("new", "1")])
                )
            ),
            (
                .manageTenancy,
                (
                    .firm, self.say("Add or import companies", "Agregar o importar empresas"), "",
                    self.link(.companies)
                )
            ),
            (
                .manageAccess,
                (
                    .key, self.say("Add a member or a token", "Agregar un miembro o un token"), "",
                    self.link(.people)
                )
            ),
        ]
        return self.matching(all.filter { self.context.may($0.0) }.map(\.1))
    }

    private var companies: [Entry] {
        guard !self.search.isEmpty, self.context.may(open: .companies) else { return [] }
        let organization = self.environment.organization
        var ids: [String] = []
        self.store.visitCompanies(of: organization) { company in
            if self.search.matches([company.id, company.name]) { ids.append(company.id) }
        }
        return ids.smallest(Self.entriesMax).compactMap { self.store.company($0, of: organization) }
            .map {
                (
                    .firm, $0.title, self.traits(of: $0.knownContext, withCompany: false),
                    self.link(.companies, $0.id)
                )
            }
    }

    private var segments: [Entry] {
        guard !self.search.isEmpty else { return [] }
        return self.first(of: self.store.segments(in: self.environment).withoutParts) {
            [$0.key, $0.definition.name]
        }
        .map { (.sets, $0.key, "", self.link(.segments, $0.key)) }
    }

    private var organizations: [Entry] {
        guard !self.search.isEmpty, self.context.may(.managePlatform) else { return [] }
        return self.first(of: self.store.organizations) { [$0.id, $0.name] }.map {
            (.globe, $0.title, $0.id, PanelAddress.link([$0.id]))
        }
    }

    private func first<Item>(of items: some Sequence<Item>, _ texts: (Item) -> [String]) -> [Item] {
        var found: [Item] = []
        for item in items where self.search.matches(texts(item)) {
            found.append(item)
            if found.count == Self.entriesMax { break }
        }
        return found
    }
}
