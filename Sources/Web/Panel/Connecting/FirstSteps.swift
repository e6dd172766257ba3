internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// The checklist of a new organization; it ends with the first evaluation.
struct FirstSteps: PanelView {
    private struct Step {
        let section: PanelSection
        let isDone: Bool
        let title: String
        let text: String
        var link: String?
    }

    /// An environment with more flags is not new.
    private static let flagsMax = 50

    let context: PanelContext

    var html: HTML {
        guard self.context.may(.readTenancy) else { return "" }
        let all = self.store.environments(of: self.environment.organization).map(\.id)
        let isEstablished = all.contains {
            self.store.view(of: $0)?.flagCount ?? 0 > Self.flagsMax
                || self.store.hasEvaluations(in: $0)
        }
        guard !isEstablished else { return "" }
        let steps = (self.setup + self.flagSteps(in: all)).filter {
            self.context.may(open: $0.section)
        }
        let (done, total) = (steps.count(where: \.isDone), steps.count)
        let guide = self.manualLink(
            self.tell("Read the concepts", "Lee los conceptos"),
            to: "Guides/Concepts.md"
        )
        return """
            <section class="first" id="first-steps" aria-labelledby="first-title">\
            <h2 id="first-title">\(self.say("First steps", "Primeros pasos")) \
            <small>\(self.say("\(done) of \(total) done", "\(done) de \(total) listos"))</small></h2>
            <ol>\(each: steps, self.item)</ol>
            <div class="foot">\(guide)</div></section>
            """
    }

    private var setup: [Step] {
        let organization = self.environment.organization
        let size = self.store.size(of: organization)
        return [
            Step(
                section: .organizations,
                isDone: size.environments > 0,
                title: self.say("Set up environments", "Configura los entornos"),
                text: self.say(
                    "Each has its own flags, tokens and approvals.",
                    "Cada uno tiene sus flags, tokens y aprobaciones."
                )
            ),
            Step(
                section: .plans,
                isDone: !self.store.plans(of: organization).isEmpty,
                title: self.say("Describe what you sell", "Describe lo que vendes"),
                text: self.say(
                    "Optional: plans, such as Premium.",
                    "Opcional: planes, como Premium."
                )
            ),
            Step(
                section: .companies,
                isDone: size.companies > 0,
                title: self.say("Import your customers", "Importa tus clientes"),
                text: self.say(
                    "Optional: companies, from a spreadsheet.",
                    "Opcional: empresas, desde una hoja de cálculo."
                )
            ),
            Step(
                section: .people,
                isDone: size.members > 1,
                title: self.say("Invite your team", "Invita a tu equipo"),
                text: self.say(
                    "Approvals need a second person.",
                    "Las aprobaciones requieren otra persona."
                )
            ),
        ]
    }

    private func flagSteps(in environments: [EnvironmentID]) -> [Step] {
        let found = ([self.environment] + environments).lazy.compactMap { id in
            FlagSelection(self.context.moved(to: id)) { _ in "" }.keys.first.map {
                PanelAddress(id, .flags, [$0.rawValue, "connect"]).link
            }
        }.first
        return [
            Step(
                section: .newFlag,
                isDone: found != nil,
                title: self.say("Create a flag", "Crea un flag"),
                text: self.say("It starts as a draft.", "Empieza como borrador.")
            ),
            Step(
                section: .newFlag,
                isDone: false,
                title: self.say("Connect an application", "Conecta una aplicación"),
                text: self.say(
                    "See its first evaluation arrive.",
                    "Mira llegar su primera evaluación."
                ),
                link: found
            ),
        ]
    }

    private func item(_ step: Step) -> HTML {
        let state = step.isDone ? self.say("Done:", "Listo:") : self.say("To do:", "Pendiente:")
        return """
            <li\(if: step.isDone, " class=\"done\"")>\(icon: step.isDone ? .good : .draft)<span class="sr">\(state)</span>\
            <div><a href="\(step.link ?? self.link(step.section))">\(step.title)</a><small>\(step.text)</small></div></li>
            """
    }
}
