internal import Advice
internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// The question for whom a flag is turned on or off, and the request that its answer means.
struct RecipientFields: PanelView {
    /// The values of the field `who`.
    private enum Choice: String {
        case before, everybody, some
    }

    let context: PanelContext
    private(set) var request: SwitchFlagRequest
    /// Whether it is for some users, but names none yet.
    private(set) var isEmpty = false
    private let form: PanelForm
    private var choices: [Choice]
    private var choice = Choice.some
    /// Whether its groups have never had a share, so that nothing comes back.
    private var startsGroups = false

    init(_ context: PanelContext, flag: Flag, isOn: Bool, _ form: PanelForm) async throws {
        (self.context, self.form) = (context, form)
        self.request = context.request(turning: flag.key, on: isOn)
        self.choices = isOn ? [.everybody, .some] : [.some]
        var forAll = self.request
        forAll.isForEverybody = true
        let result = { (plan: PlanView?) in
            plan?.after.flag(context.environment, flag.key)?.definition
        }
        var usual = self.choices[0]
        // Its earlier users are a choice only if they can be brought back, and are not everybody.
        if isOn, !flag.isServing || form["who"] != Choice.some.rawValue {
            do {
                let restored = result(try await context.plan(self.request))
                if restored != result(try? await context.plan(forAll)) {
                    usual = .before
                    self.choices.insert(.before, at: 0)
                    self.startsGroups =
                        flag.status == .draft && flag.rollout < .all && restored?.rollout == .all
                }
            } catch {
                // A flag that had only some users is not proposed for all.
                if [Phrase.onForWhom.id, Phrase.onForGroup.id].contains(
                    (error as? Status)?.phrase.id
                ) {
                    usual = .some
                }
            }
        }
        self.choice = self.choices.first { $0.rawValue == form["who"] } ?? usual
        if self.choice == .everybody {
            self.request = forAll
            self.request.rollout = try self.share(in: "rollout_of_all")
        }
        if self.choice == .some { try await self.readSome() }
    }

    private func list(_ name: String) -> [String] { self.entries(of: name, in: self.form) }

    /// A typed condition; the panel shows fields with Spanish names, so an attribute of such a name needs quotes.
    private func condition(_ typed: String) throws -> [Clause] {
        let clauses = try self.reading("condition") { try [Clause](text: typed) }
        // The button of a row sends the condition that is stored.
        guard !self.form.has("group"), !self.form.has("exception") else { return clauses }
        for name in clauses.map(\.attribute) where !typed.contains("\"\(name)\"") {
            guard let field = Phrase.field(resembling: name) else { continue }
            throw InputError(
                self.say(
                    "\(name) is not the field \(field). Write \(field), or put the name of your own attribute in double quotes.",
                    "\(name) no es el campo \(field). Escribe \(field), o pon el nombre de tu propio atributo entre comillas dobles."
                ),
                field: "condition"
            )
        }
        return clauses
    }

    private func share(in field: String) throws -> RolloutPercentage? {
        guard !self.form[field].isEmpty else { return nil }
        return try self.reading(field) { try self.percentage(self.form[field]) }
    }

    private mutating func readSome() async throws {
        var request = self.request
        (request.users, request.companies) = (self.list("users"), self.list("companies"))
        (request.plans, request.roles) = (self.list("plans"), self.list("roles"))
        request.regions = self.list("regions").map { self.directory.id(for: $0, .region) }
        let (segments, typed) = (self.list("segments").map(Value.string), self.form["condition"])
        var clauses = segments.isEmpty ? [] : [Clause(attribute: "", .segment, segments)]
        if !typed.isEmpty { clauses += try self.condition(typed) }
        request.condition = clauses.isEmpty ? "" : clauses.text
        request.rollout = try self.share(in: "rollout")
        let groups = [request.companies, request.plans, request.roles, request.regions]
        if request.rollout != nil, !request.users.isEmpty, clauses.isEmpty,
            groups.allSatisfy(\.isEmpty)
        {
            throw InputError(
                self.say(
                    "Named users take no percentage.",
                    "Los usuarios nombrados no llevan porcentaje."
                ),
                field: "rollout"
            )
        }
        (self.isEmpty, self.request) = (request == self.request, request)
        guard !self.isEmpty else {
            // Only the confirmation needs an answer.
            guard self.form.has("_seen"), !self.form.has("_again") else { return }
            throw InputError(
                self.say("Name some users, or a group.", "Nombra a algunos usuarios o a un grupo."),
                field: "users"
            )
        }
        self.request.isExclusive = self.form.has("only")
        self.request.removesException = self.form.has("exception")
        do {
            _ = try await self.context.plan(self.request)
        } catch let status as Status {
            guard status.phrase.id == Phrase.alsoForOthers.id else { throw status }
            let language = self.format.language
            let text = ClusterText.naming(status.phrase, in: language).text(in: language)
            throw InputError(text.prefix(1).uppercased() + text.dropFirst() + ".", field: "only")
        }
    }

    var html: HTML {
        let radios = self.choices.map { choice -> HTML in
            let name =
                switch choice {
                case .before where self.startsGroups:
                    self.say("Its groups, at 100 %", "Sus grupos, al 100 %")
                case .before: self.say("As before", "Como antes")
                case .everybody: self.say("Everybody", "Todos")
                case .some: self.say("Some users", "Algunos usuarios")
                }
            return
                "<label><input type=\"radio\" name=\"who\" value=\"\(choice.rawValue)\"\(if: choice == self.choice, " checked")>\(name)</label>"
        }
        let field = { (label: String, name: String, attributes: HTML) in
            HTML.field(label, name, self.form[name], attributes)
        }
        let list = { (label: String, name: String, kind: NameKind?) in
            self.listField(label, name, self.list(name), suggestions: kind?.rawValue ?? "")
        }
        let question: HTML =
            "<fieldset class=\"choose\"><legend>\(self.say("For whom?", "¿Para quién?"))</legend><div><span class=\"seg words\">\(radios)</span></div></fieldset>"
        let only: HTML =
            "<label><input type=\"checkbox\" name=\"only\"\(if: self.form.has("only"), " checked")> \(self.say("Take it from all others", "Quitárselo a los demás"))</label>"
        let percentage = { (label: String, name: String) in
            field(label, name, "inputmode=\"decimal\" placeholder=\"100\"")
        }
        let share = percentage(self.say("Percentage", "Porcentaje"), "rollout")
        let ofAll: HTML =
            "<div class=\"row\" data-if=\"everybody\">\(percentage(self.say("Share of all users, in %", "Parte de todos los usuarios, en %"), "rollout_of_all"))</div>"
        // Other fields would name a second group, and leave this one as it is.
        guard !self.form.has("group") else { return "<div class=\"row\">\(share)</div>" }
        let hint = self.say(
            "A group meets all the fields that you fill in. Named users count by themselves.",
            "Un grupo cumple todos los campos que llenes. Los usuarios nombrados cuentan por sí solos."
        )
        return """
            \(if: self.request.isOn, question)\(if: self.request.isOn, ofAll)<div data-if="some">
            <div class="row">\(list(self.say("Companies", "Empresas"), "companies", .company))\(list(self.say("Users", "Usuarios"), "users", nil))</div>
            <div class="row">\(list(self.say("Plans", "Planes"), "plans", .plan))\(list("Roles", "roles", .role))</div>
            <div class="row">\(list(self.say("Regions", "Regiones"), "regions", .region))\(list(self.say("Segments", "Segmentos"), "segments", .segment))</div>
            <div class="row">\(field(self.say("Condition", "Condición"), "condition", "class=\"code\" spellcheck=\"false\" placeholder=\"app_version < 2.9\""))\(if: self.request.isOn, share)</div>
            <small>\(hint)</small>\(if: self.request.isOn, only)</div>
            """
    }
}

extension PanelView {
    /// The entries of a typed or pasted list, by lines and commas; the name of a company can have a comma.
    func entries(of name: String, in form: PanelForm) -> [String] {
        form.lines(name).flatMap { line in
            line.hasPrefix("\"")
                || line.contains(",") && self.directory.id(for: line, .company) != line
                ? [ValueText.string(line)] : line.split { $0 == "," || $0 == "\t" }.map(\.trimmed)
        }.filter { !$0.isEmpty }
    }
}
