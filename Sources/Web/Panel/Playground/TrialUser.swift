internal import Advice
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// A user whom the playground's form describes, completed from the record of their company.
struct TrialUser: PanelView {
    /// The names of the form's fields.
    static let fields = ["user", "company", "plan", "role", "region", "attributes"]

    let context: PanelContext
    /// The fields that are not empty, with IDs in place of names.
    private(set) var query: [(String, String)] = []
    private(set) var user = EvaluationContext(targetingKey: "")
    /// The values that were taken from the company.
    private var assumed: [String] = []

    /// Reads the parameters of the address.
    init(_ context: PanelContext) throws {
        try self.init(context) { name in
            let text = context.parameter(name).trimmed
            return NameKind(attribute: name).map { context.directory.id(for: text, $0) } ?? text
        }
    }

    init(_ context: PanelContext, _ field: (String) -> String) throws {
        self.context = context
        self.query = Self.fields.map { ($0, field($0)) }.filter { !$0.1.isEmpty }
        let given = Dictionary(uniqueKeysWithValues: self.query)
        let own = EvaluationContext(
            targetingKey: given["user"] ?? "",
            company: given["company"] ?? "",
            plan: given["plan"] ?? "",
            role: given["role"] ?? "",
            region: given["region"] ?? "",
            attributes: try (given["attributes"] ?? "").split(whereSeparator: \.isNewline).map(
                self.attribute
            )
        )
        self.user = own
        guard let company = self.store.company(own.company, of: self.environment.organization)
        else { return }
        self.user = company.assumedContext.merging(own)
        // As IDs, because the application must send those.
        let fields = [("plan", company.plan), ("region", company.region)].filter { !$0.1.isEmpty }
        self.assumed = (fields + company.attributes.map { ($0.name, ValueText.text($0.value)) })
            .filter { own[$0.0] == nil }.map { "\($0.0): \($0.1.prefix(40))" }
    }

    private func attribute(_ line: Substring) throws -> Value.Field {
        guard let mark = line.firstIndex(of: "=") ?? line.firstIndex(of: ":") else {
            throw InputError(
                self.say("Write “\(line)” as name=value.", "Escribe «\(line)» como nombre=valor.")
            )
        }
        let (name, text) = (line[..<mark].trimmed, line[mark...].dropFirst().trimmed)
        let value = (try? JSONReader.context(Array(text.utf8))) ?? .string(text)
        return Value.Field(name: name, value: value.keepingVersion(text, of: name))
    }

    var name: String {
        self.user.targetingKey.isEmpty
            ? self.say("This user", "Este usuario") : self.user.targetingKey
    }

    var traits: String { self.traits(of: self.user, withCompany: true) }

    /// The warning that evaluations do not look up the company.
    var assumptions: HTML {
        guard !self.assumed.isEmpty else { return "" }
        let company = self.directory.name(of: self.user.company, .company)
        let values = self.flagWords.some(self.assumed, max: 10)
        let text = self.say(
            "Taken from \(company): \(values). Your application must send these values itself.",
            "Tomado de \(company): \(values). Tu aplicación debe enviar estos datos."
        )
        return "<p class=\"any assumed\">\(PanelIcon.warn.html(class: "i warn")) \(text)</p>"
    }
}

extension PanelView {
    /// `Globex, Premium, Mexico, ADMIN`.
    func traits(of user: EvaluationContext, withCompany: Bool) -> String {
        let directory = self.directory
        return [
            withCompany ? directory.name(of: user.company, .company) : "",
            directory.name(of: user.plan, .plan), directory.name(of: user.region, .region),
            user.role,
        ].filter { !$0.isEmpty }.joined(separator: ", ")
    }

    /// The variation of an evaluation, with its value unless that is a Boolean.
    func result(_ evaluation: Evaluation, of flag: Flag) -> HTML {
        guard let variation = evaluation.variation else {
            return self.tell("the default in your code", "el valor predeterminado de tu código")
        }
        let badge = FlagWords.badge(variation, of: flag)
        guard let value = evaluation.value, value.kind != Value.bool(true).kind else {
            return badge
        }
        let text = value.json
        return "\(badge) <code>\(text.count > 120 ? text.prefix(120) + "…" : text)</code>"
    }
}
