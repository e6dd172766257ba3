internal import BanderaReleases
internal import Flags
internal import Markup

/// The steps that decide who gets a flag, on its page.
struct FlagLadder: PanelView {
    let context: PanelContext
    let flag: Flag
    /// The step that decided for the user whom the reader asked about.
    let decisive: FlagSteps.Step?

    private var steps: FlagSteps { FlagSteps(context: self.context, flag: self.flag.definition) }

    var html: HTML {
        let unused = [FlagSteps.Step.prerequisites, .overrides, .targets, .rules].filter {
            self.steps.lines($0, namesMax: 1).isEmpty
        }
        let used = FlagSteps.Step.allCases.filter { !unused.contains($0) }
        return """
            <ol class="ladder\(if: !self.flag.isServing, " idle")">\(each: used.enumerated(), { self.row($0.element, number: $0.offset + 1) })</ol>
            \(if: !unused.isEmpty && !self.flag.isArchived, "<div class=\"unused\">\(each: unused, self.addition)</div>")
            """
    }

    private func row(_ step: FlagSteps.Step, number: Int) -> HTML {
        let edit = self.editLink(step, "\(icon: .edit)\(self.say("Edit", "Editar"))")
        let body: HTML =
            switch step {
            case .overrides: FlagOverrideAction(context: self.context).list(of: self.flag)
            case .rollout: self.slider
            case .rules:
                "<ol class=\"rules\">\(each: FlagGroups(self.flag).ownRules, self.rule)</ol>\(edit)"
            default:
                "<ul class=\"rules\">\(each: self.steps.lines(step), { "<li>\($0)</li>" })</ul>\(edit)"
            }
        let isGate =
            step == .schedule
            || [.prerequisites, .audience].contains(step)
                && !self.steps.lines(step, namesMax: 1).isEmpty
        let otherwise: HTML =
            "\(self.say("if not", "si no")), \(FlagWords.badge(self.flag.offVariation, of: self.flag))"
        let details = self.steps.details(
            step,
            number: number,
            title: self.steps.question(step),
            summary: step == .rules ? "" : nil,
            isOpen: step == .rules || step == .rollout,
            then: isGate ? otherwise : "",
            body
        )
        return """
            <li data-step="\(step.rawValue)" id="step-\(step.rawValue)"\(if: self.decisive == step, " class=\"decides\"")>\(details)</li>
            """
    }

    private func rule(_ rule: Rule) -> HTML {
        let served: HTML =
            switch rule.serve {
            case .variation(let name): FlagWords.variation(name, of: self.flag)
            case .split(let split):
                "\(self.flagWords.badges(rule.serve, of: self.flag))\(self.flagWords.note(split.hashing).trimmed)"
            }
        return """
            <li>\(self.say("If", "Si")) \(rule.clauses.isEmpty ? self.say("nothing above matches", "nada de lo anterior se cumple") : self.flagWords.clauses(rule.clauses)), \
            \(self.say("serve", "dar")) \(served)\(if: !rule.description.isEmpty, " <small>\(rule.description)</small>")</li>
            """
    }

    /// The way to start using a step.
    private func addition(_ step: FlagSteps.Step) -> HTML {
        let text =
            switch step {
            case .prerequisites: self.say("Add a prerequisite", "Agregar un prerrequisito")
            case .overrides: self.say("Add an override", "Agregar un override")
            case .targets: self.say("Add users", "Agregar usuarios")
            default: self.say("Add a rule", "Agregar una regla")
            }
        let label: HTML = "\(icon: .plus)\(text)"
        return step == .overrides
            ? self.opener(
                label,
                dialog: "override",
                needs: self.right(for: FlagOverrideAction.self),
                class: "link"
            )
            : self.editLink(step, label)
    }

    private func editLink(_ step: FlagSteps.Step, _ label: HTML) -> HTML {
        let query = [("step", String(step.rawValue))]
        let link = self.link(.flags, self.flag.key.rawValue, "edit", query: query)
        return
            "<a class=\"link\" href=\"\(link)\"\(self.needs(self.proposable(self.flag.rightToEdit)))>\(label)</a>"
    }

    private var slider: HTML {
        let idle = self.say(
            "Nobody gets it now. The percentage applies once the flag is on.",
            "Ahora nadie lo recibe. El porcentaje se aplica cuando el flag está encendido."
        )
        let groups = FlagGroups(self.flag)
        let main =
            groups.main.condition.isEmpty
            ? self.say("everybody", "todos") : self.flagWords.clauses(groups.main.condition)
        let scope = self.say(
            "This is the share of one group (\(main)). Another group follows once it has the same share.",
            "Es el porcentaje de un grupo (\(main)). Otro grupo lo sigue cuando tiene el mismo porcentaje."
        )
        return """
            \(if: !groups.others.isEmpty, "<p class=\"any\">\(scope)</p>")\
            <form method="post" action="\(self.link(to: FlagEditAction.self))" data-edit data-preview="touch">
            \(HTML.hidden([("key", self.flag.key.rawValue)]))\(PanelForm.base(self.flag.definition))
            \(FlagFields(context: self.context, flag: self.flag).slider)<div id="touch" role="status"></div>
            \(self.saveBar(needs: self.proposable(self.flag.rightToEdit)))</form>
            \(if: !self.flag.isServing, "<p class=\"any\">\(idle)</p>")\
            \(self.whoMay(self.proposable(self.flag.rightToEdit)).map { "<p class=\"any\">\($0)</p>" } ?? HTML(""))
            """
    }
}
