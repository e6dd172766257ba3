internal import BanderaClientProtocol
internal import BanderaReleases
internal import Changes
internal import Flags
internal import Markup

/// Saves the editor of a flag, or only its slider.
struct FlagEditAction: PanelAction {
    static let name = "flag-edit"
    static let right = AccessAction.prepare
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let flag = try self.flag(named: form["key"])
        var draft = flag.definition
        draft.targeting.rules = FlagGroups(flag).ownRules
        let fields = FlagFields(context: self.context, flag: flag)
        if form.has("schema") {
            draft.labels.schema = try ValueFields(context: self.context).schema(in: form)
        }
        if form.has("whole") { try fields.readAbout(form, into: &draft) }
        // Without the right to change them, the other inputs are disabled, and are not sent.
        if form.has("off_variation") {
            try self.readVariations(form, kind: flag.kind, into: &draft)
            try fields.readSchedule(form, into: &draft)
            try self.readTargeting(form, into: &draft)
            let lists = Audience.lists.map(\.name) + ["values", "target.values"]
            self.directory.resolve(&draft, from: flag.definition, literal: form.quoted(lists))
        }
        if form.has("rollout") {
            draft.rollout = try self.reading("rollout") { try self.percentage(form["rollout"]) }
        }
        if form.has("turn_on") { (draft.enabled, draft.status) = (true, .active) }
        let rules = draft.targeting.rules
        draft.targeting.rules = flag.rules(withOwn: rules)
        var change = try self.change(
            of: flag,
            to: flag.carryingGroups(
                into: form.merging?.merge(draft, with: flag) ?? draft
            ),
            title: self.say("Save \(flag.key)", "Guardar \(flag.key)")
        )
        guard form.has("whole") else { return change }
        let writesFloats = form.groups("variation").contains {
            Double($0["value"]) != nil && Value.isFloat($0["value"])
        }
        for index in change.writes.indices { change.writes[index].writesFloats = writesFloats }
        change.destination = { _ in self.link(.flags, flag.key.rawValue) }
        change.sentences =
            FlagSteps.Step.allCases.map {
                ("step", FlagSteps(context: self.context, flag: draft).summary($0))
            }
            + rules.map { ("rule", self.flagWords.conditions(of: $0)) }
        return change
    }

    private func readVariations(
        _ form: PanelForm,
        kind: Value.Kind,
        into flag: inout FlagDefinition
    ) throws {
        flag.numberType = form["number_type"]
        let rows = form.groups("variation")
        let inputs = rows.enumerated().map { index, row in
            (
                field: "value[\(index)]",
                text: kind == .string ? ValueText.string(row["value"]) : row.exact("value")
            )
        }
        let values = try ValueFields(context: self.context).values(
            inputs,
            kind: kind,
            schema: flag.labels.schema
        )
        flag.variations = zip(rows, values).map {
            Variation(name: $0.exact("variation"), value: $1)
        }
    }

    private func readTargeting(_ form: PanelForm, into flag: inout FlagDefinition) throws {
        for (name, path) in Audience.lists { flag.audience[keyPath: path] = form.texts(name) }
        flag.targeting.prerequisites = form.groups("prerequisite").map {
            Prerequisite(
                flag: FlagKey($0["prerequisite"]),
                variations: $0.texts("prerequisite.variations")
            )
        }
        flag.targeting.targets = form.groups("target").map {
            Target(
                variation: $0.exact("target"),
                attribute: $0.exact("target.attribute"),
                values: $0.texts("target.values")
            )
        }.filter { !$0.values.isEmpty }
        flag.targeting.rules = try self.rules(form)
        if let hashing = try self.hashing("hashing", form) { flag.targeting.hashing = hashing }
        if let hashing = try self.hashing("weights_hashing", form) {
            flag.targeting.weightsHashing = hashing
        }
        flag.offVariation = form.exact("off_variation")
        switch try self.reading("rest", { try self.serve("rest", form) }) {
        case .variation(let name): (flag.onVariation, flag.targeting.weights) = (name, [])
        case .split(let split):
            (flag.onVariation, flag.targeting.weights) = (form.exact("on_variation"), split.weights)
        }
    }

    private func rules(_ form: PanelForm) throws -> [Rule] {
        let taken = Set(form.all("rule"))
        var free = (1...).lazy.map { "rule-\($0)" }.filter { !taken.contains($0) }.makeIterator()
        return try form.groups("rule").enumerated().map { index, rule in
            try self.reading("rules[\(index)]") {
                Rule(
                    id: rule["rule"].isEmpty ? free.next() ?? "" : rule["rule"],
                    description: rule.exact("rule.description"),
                    clauses: try RuleFields(context: self.context).clauses(of: rule),
                    serve: try self.reading("serve") { try self.serve("serve", rule) }
                )
            }
        }
    }

    private func serve(_ name: String, _ form: PanelForm) throws -> Serve {
        guard form.exact(name).isEmpty else { return .variation(form.exact(name)) }
        let weights = try zip(form.all("\(name).variation"), form.all("\(name).weight")).filter {
            !$1.isEmpty
        }
        .map { WeightedVariation(variation: $0, weight: try self.percentage($1).thousandths) }
        guard weights.reduce(0, { $0 + Int($1.weight) }) == WeightedVariation.total else {
            throw InputError(
                self.say(
                    "The shares of a split must add up to 100 %.",
                    "Las partes de un reparto deben sumar 100 %."
                )
            )
        }
        let hashing = try self.hashing("\(name).hashing", form) ?? Hashing()
        return .split(Split(weights: weights, bucketBy: form.exact("\(name).by"), hashing: hashing))
    }

    /// `nil` if the form has no such field.
    private func hashing(_ name: String, _ form: PanelForm) throws -> Hashing? {
        guard form.has(name) else { return nil }
        guard !form[name].isEmpty else { return Hashing() }
        return try self.reading(name) { try Hashing(document: ValueText.json(form.exact(name))) }
    }
}
