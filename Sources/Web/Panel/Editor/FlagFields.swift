internal import BanderaReleases
internal import Changes
internal import Flags
internal import Markup
internal import TimeZones

/// The inputs for the parts of a flag; `FlagEditAction` reads those of lists and rules.
struct FlagFields: PanelView {
    let context: PanelContext
    let flag: Flag

    private func label(_ name: String) -> String { FieldWords(context: self.context).label(name) }

    func fields(of step: FlagSteps.Step) -> HTML {
        switch step {
        case .schedule:
            """
            <div class="row">\(self.moment("start_date", self.flag.start))\(self.moment("end_date", self.flag.end))</div>
            <p class="any">\(self.label("time_zone")): \(self.format.zone.name)</p>\(self.startNotice)
            """
        case .prerequisites: self.prerequisites
        case .overrides:
            """
            <p class="any">\(self.say(
                "Overrides have their own permissions and are saved one by one, on the page of",
                "Los overrides tienen sus propios permisos y se guardan uno por uno, en la página de"
            )) \(self.flagWords.anchor(self.flag.key)).</p>
            """
        case .targets: self.targets
        case .audience: self.audience
        case .rules:
            RuleFields(context: self.context).list(
                FlagGroups(self.flag).ownRules.map(self.rule),
                blank: self.rule(
                    Rule(
                        id: "",
                        clauses: [RuleFields.blank],
                        serve: .variation(self.flag.onVariation)
                    )
                )
            )
        case .rollout:
            "\(self.slider)\(self.serve("rest", self.flag.targeting.weights.isEmpty ? self.flag.onVariation : "", self.flag.targeting.weights))"
        }
    }

    /// Says what a start date does to this flag, and offers to turn on one that is off.
    private var startNotice: HTML {
        let live = self.say(
            "Outside these dates everybody gets \(self.flag.offVariation). To make a change later instead, choose “At…” in the review.",
            "Fuera de estas fechas todos reciben \(self.flag.offVariation). Para hacer un cambio después, elige «Más tarde…» en la revisión."
        )
        guard !self.flag.isServing else { return "<p class=\"any\">\(live)</p>" }
        guard !self.flag.isArchived, ![.completed, .rolledBack].contains(self.flag.status) else {
            return ""
        }
        let advice = self.whoMay(self.proposable(.release))
        return .notice(
            .info,
            """
            <p>\(self.say(
                "This flag is off: it will not start on a date until you turn it on.",
                "Este flag está apagado: no comenzará en una fecha mientras no lo enciendas."
            ))</p><p><label><input type="checkbox" name="turn_on"\(if: advice != nil, " disabled")> \(self.say(
                "Turn it on in the same save. With a start date, nobody gets it before then.",
                "Encenderlo al guardar. Con una fecha de inicio, nadie lo recibe antes."
            ))</label> \(advice ?? "")</p>
            """
        )
    }

    /// The inputs that decide which users fall into a percentage.
    var advanced: HTML {
        let warning = self.say(
            "Another hashing reshuffles users: some who have the flag lose it, and others get it.",
            "Otro hashing redistribuye a los usuarios: algunos pierden el flag y otros lo reciben."
        )
        let hashings: HTML = """
            \(HTML.notice(.warn, "\(warning)"))\
            \(self.hashing(self.label("hashing"), "hashing", self.flag.targeting.hashing))\
            \(self.hashing(self.label("weights_hashing"), "weights_hashing", self.flag.targeting.weightsHashing))
            """
        return
            "\(ValueFields(context: self.context).bucketing(of: self.flag))\(if: self.hasChangeSets, hashings)"
    }

    var slider: HTML {
        let (value, label) = (self.flag.rollout.description, self.label("rollout_percentage"))
        let isFixed =
            self.flag.release != nil || self.flag.experiment != nil || self.flag.isArchived
            || !self.context.may(self.proposable(self.flag.rightToEdit))
        return """
            <div class="slide"><label for="rollout">\(label)</label>\
            <input class="scripted" type="range" min="0" max="100" value="\(value)" aria-label="\(label)"\(if: isFixed, " disabled")>\
            <input id="rollout" name="rollout" type="number" min="0" max="100" step="any" required value="\(value)"\(if: isFixed, " readonly")>\
            <span>%</span></div>
            """
    }

    /// A choice among the variations.
    func variation(_ label: String, _ name: String, _ chosen: String) -> HTML {
        .choice(label, name, self.flag.variations.map { ($0.name, $0.name) }, chosen: chosen)
    }

    var variations: HTML {
        let list = self.repeated(
            self.flag.variations.map { ($0.name, Optional($0.value)) },
            blank: ("", nil),
            id: "new-variation",
            add: self.say("Variation", "Variación")
        ) { name, value in
            """
            \(HTML.field(self.label("name"), "variation", name, "required"))\
            \(ValueFields(context: self.context).field(self.say("Value", "Valor"), "value", value, kind: self.flag.kind))
            """
        }
        return """
            \(list)
            \(self.variation(self.label("off_variation"), "off_variation", self.flag.offVariation))
            \(if: self.flag.kind == .number, self.numberTypeChoice(self.flag.numberType))
            """
    }

    var about: HTML {
        """
        <div class="row">\(HTML.field(self.label("name"), "name", self.flag.name))\(HTML.field(self.label("owner"), "owner", self.flag.labels.owner, "data-suggest=\"person\""))</div>
        \(HTML.textArea(self.label("description"), "description", self.flag.description))
        <div class="row">\(self.listField(self.label("tags"), "tags", self.flag.labels.tags))\
        \(self.moment("temporary_until", self.flag.labels.temporaryUntil))</div>
        <label><input type="checkbox" name="client_side"\(if: self.flag.clientSide, " checked")> \(self.label("client_side"))</label>
        """
    }

    /// Reads the inputs of `about`.
    func readAbout(_ form: PanelForm, into flag: inout FlagDefinition) throws {
        flag.name = form.exact("name")
        flag.description = form.exact("description")
        flag.labels.owner = form.exact("owner")
        flag.labels.tags = form.texts("tags").sorted()
        flag.labels.temporaryUntil = try self.moment("temporary_until", in: form)
        flag.clientSide = form.has("client_side")
    }

    /// Reads the inputs of the step `schedule`.
    func readSchedule(_ form: PanelForm, into flag: inout FlagDefinition) throws {
        flag.start = try self.moment("start_date", in: form)
        flag.end = try self.moment("end_date", in: form)
    }

    private func moment(_ name: String, in form: PanelForm) throws -> Timestamp? {
        let text = form[name] == form["\(name).shown"] ? form["\(name).exact"] : form[name]
        guard !text.isEmpty else { return nil }
        return try self.reading(name) {
            try WrittenTime(parsing: text).moment(in: self.format.zone)
        }
    }

    /// The input shows minutes, so the exact moment travels beside it.
    private func moment(_ name: String, _ moment: Timestamp?) -> HTML {
        let shown = self.format.input(moment)
        return """
            \(HTML.field(self.label(name), name, shown, "type=\"datetime-local\""))\
            \(HTML.hidden([("\(name).shown", shown), ("\(name).exact", moment?.rfc3339 ?? "")]))
            """
    }

    private var prerequisites: HTML {
        let blank = Prerequisite(flag: FlagKey(""), variations: ["on"])
        return self.repeated(
            self.flag.targeting.prerequisites,
            blank: blank,
            id: "new-prerequisite",
            add: self.say("Prerequisite", "Prerrequisito")
        ) {
            """
            \(HTML.field("Flag", "prerequisite", $0.flag.rawValue, "required data-suggest=\"flag\""))\
            \(self.listField(self.say("Must serve", "Debe dar"), "prerequisite.variations", $0.variations))
            """
        }
    }

    private var targets: HTML {
        let blank = Target(variation: self.flag.onVariation, values: [])
        let targets = self.flag.targeting.targets
        return self.repeated(
            targets.isEmpty ? [blank] : targets,
            blank: blank,
            id: "new-target",
            add: self.say("List", "Lista")
        ) {
            """
            \(self.variation(self.say("Always serve", "Dar siempre"), "target", $0.variation))\(HTML.hidden([("target.attribute", $0.attribute)]))\
            \(self.listField($0.attribute.isEmpty ? self.say("Users", "Usuarios") : $0.attribute, "target.values", $0.values, suggestions: NameKind(attribute: $0.attribute)?.rawValue ?? ""))
            """
        }
    }

    private var audience: HTML {
        let lists = Audience.lists.map { name, path in
            self.listField(
                self.label(name),
                name,
                self.flag.audience[keyPath: path],
                suggestions: NameKind(field: name)?.rawValue ?? ""
            )
        }
        return """
            \(lists)<p class="any">\(self.say(
                "An empty list includes everybody. Paste a column from a spreadsheet to add many. Names and IDs both work.",
                "Una lista vacía incluye a todos. Pega una columna de una hoja de cálculo para agregar varios. Sirven nombres e ID."
            ))</p>
            """
    }

    private func rule(_ rule: Rule) -> HTML {
        let serve: HTML =
            switch rule.serve {
            case .variation(let name): self.serve("serve", name, [])
            case .split(let split):
                """
                \(self.serve("serve", "", split.weights))\(HTML.hidden([("serve.by", split.bucketBy)]))\
                \(if: !split.hashing.isEmpty, self.hashing(self.label("weights_hashing"), "serve.hashing", split.hashing))
                """
            }
        return RuleFields(context: self.context).rule(
            id: rule.id,
            sentence: rule.id.isEmpty ? nil : self.flagWords.conditions(of: rule),
            rule.clauses,
            serves: self.flagWords.badges(rule.serve, of: self.flag),
            "\(serve)\(HTML.hidden([("rule.description", rule.description)]))"
        )
    }

    /// A hashing as JSON; empty for Bandera's own.
    private func hashing(_ label: String, _ name: String, _ hashing: Hashing) -> HTML {
        let hint = self.say(
            "A change moves users. Leave it empty for Bandera's own hashing.",
            "Un cambio mueve a los usuarios. Déjalo vacío para usar el hashing propio de Bandera."
        )
        return ValueFields(context: self.context).json(
            label,
            name,
            hashing.isEmpty ? nil : hashing.document,
            hint: hint
        )
    }

    /// One variation, or a split; the order of its weights decides who gets what, so it is kept.
    private func serve(_ name: String, _ chosen: String, _ weights: [WeightedVariation]) -> HTML {
        let names = self.flag.variations.map(\.name)
        let shares =
            weights.map {
                ($0.variation, RolloutPercentage(thousandths: $0.weight)?.description ?? "")
            }
            + names.filter { !weights.map(\.variation).contains($0) }.map {
                ($0, $0 == chosen ? "100" : "")
            }
        let inputs = shares.map { variation, share -> HTML in
            """
            \(HTML.hidden([("\(name).variation", variation)]))<label>\(FlagWords.badge(variation, of: self.flag))\
            <input name="\(name).weight" type="number" min="0" max="100" step="any" value="\(share)"> %</label>
            """
        }
        let options = names.map { ($0, $0) } + [("", self.say("a split", "un reparto"))]
        return """
            <div class="serve"><label>\(self.say("Serve", "Dar")) <select name="\(name)">\(HTML.options(options, chosen: chosen))</select></label>\
            <div class="weights">\(inputs)</div></div>
            """
    }
}

extension PanelView {
    /// The choice of the type in which clients receive the numbers of a flag.
    func numberTypeChoice(_ chosen: String) -> HTML {
        let types = [
            ("", self.say("Not declared", "Sin declarar")),
            (ServedType.integer.rawValue, self.say("Integer: 2", "Entero (integer): 2")),
            (ServedType.float.rawValue, self.say("Float: 2.0", "Decimal (float): 2.0")),
        ]
        let label = FieldWords(context: self.context).label("number_type")
        return .choice(label, "number_type", types, chosen: chosen)
    }
}
