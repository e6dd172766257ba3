internal import Advice
internal import Flags
internal import Markup

/// The editor of rules and their conditions, for flags and segments.
struct RuleFields: PanelView {
    let context: PanelContext

    /// Attributes whose values are always texts, even if they look like numbers.
    private static let textAttributes = [
        "plan", "region", "role", "company", Flag.targetingKeyName,
    ]
    private static let negation = "not "
    static let blank = Clause(attribute: "plan", .isIn)

    /// The list of rules, with the templates of a new rule and a new condition.
    func list(_ rules: [HTML], blank: HTML) -> HTML {
        """
        <ol class="ruleset">\(rules)</ol>\(self.addButton(self.say("Rule", "Regla"), template: "new-rule", class: "button"))
        <template id="new-rule">\(blank)</template><template id="new-clause">\(self.clause(Self.blank))</template>
        """
    }

    /// One rule; without a sentence it is a new one.
    func rule(
        id: String,
        sentence: String?,
        _ clauses: [Clause],
        serves: HTML = "",
        _ rest: HTML = ""
    ) -> HTML {
        """
        <li><span class="grip" draggable="true" title="\(self.say("Drag to reorder", "Arrastra para reordenar"))">\(icon: .grip)</span>
        <details\(if: sentence == nil, " open")><summary><b data-words="rule">\(sentence ?? self.say("New rule", "Nueva regla"))</b> <span class="serves">\(serves)</span>\(icon: .down)</summary>
        <div class="edit">\(HTML.hidden([("rule", id)]))<ul class="clauses">\(each: clauses, self.clause)</ul>
        \(self.addButton(self.say("Condition", "Condición"), template: "new-clause"))\(rest)
        <button class="link scripted" type="button" data-remove>\(icon: .x)\(self.say("Remove the rule", "Quitar la regla"))</button></div></details>
        <span class="order scripted"><button class="icon" type="button" data-move="-1" aria-label="\(self.say("Move up", "Subir"))">\(icon: .up)</button>\
        <button class="icon" type="button" data-move="1" aria-label="\(self.say("Move down", "Bajar"))">\(icon: .fall)</button></span></li>
        """
    }

    private func clause(_ clause: Clause) -> HTML {
        let all = ClauseOperator.known + (clause.comparison.isKnown ? [] : [clause.comparison])
        let options = [false, true].flatMap { isNegated in
            all.map {
                (
                    (isNegated ? Self.negation : "") + $0.rawValue,
                    self.flagWords.comparison($0, isNegated: isNegated)
                )
            }
        }
        let chosen = (clause.isNegated ? Self.negation : "") + clause.comparison.rawValue
        let anyCase = self.say("Ignore letter case", "Ignorar mayúsculas")
        let lenient = self.say(
            "Convert types, such as “12” to a number",
            "Convertir tipos, como «12» en un número"
        )
        return """
            <li><input name="clause" value="\(clause.attribute)" data-suggest="attribute" autocomplete="off" aria-label="\(self.say("Attribute", "Atributo"))">\
            <select name="operator" aria-label="\(self.say("Operator", "Operador"))">\(HTML.options(options, chosen: chosen))</select>\
            \(self.chips(self.say("Values", "Valores"), "values", Self.lines(of: clause), by: "clause"))\
            <details class="menu case"><summary>\(self.say("Options", "Opciones"))</summary><div class="sheet">\
            <label><input type="checkbox" name="any_case"\(if: clause.ignoresCase, " checked")>\(anyCase)</label>\
            <label><input type="checkbox" name="lenient"\(if: clause.isLenient, " checked")>\(lenient)</label></div></details>\
            \(if: Self.isTyped(clause), .hidden([("typed", "1")]))\(self.removeButton)</li>
            """
    }

    // MARK: Values

    private static func takesTexts(_ clause: Clause) -> Bool {
        if clause.comparison == .isIn { return self.textAttributes.contains(clause.attribute) }
        return !clause.comparison.rawValue.hasPrefix("number_")
            && ![.before, .after, .position].contains(clause.comparison)
    }

    /// Whether a stored clause has other values where texts are expected, or numbers without their texts; they must stay what they are.
    private static func isTyped(_ clause: Clause) -> Bool {
        guard !self.takesTexts(clause) else { return clause.values.contains { $0.kind != .string } }
        return clause.comparison == .isIn
            && clause.typed.contains { $0.value.kind == .number && $0.text == nil }
    }

    /// The values as they are typed.
    static func lines(of clause: Clause) -> [String] {
        guard !self.isTyped(clause) else { return clause.values.map { ValueText.text($0) } }
        return clause.typed.map { value, typed in
            if self.takesTexts(clause), case .string(let text) = value {
                ValueText.line(text)
            } else {
                typed ?? ValueText.text(value)
            }
        }
    }

    /// Reads the conditions of one rule.
    func clauses(of rule: PanelForm) throws -> [Clause] {
        try rule.groups("clause").map { form in
            let isNegated = form["operator"].hasPrefix(Self.negation)
            let comparison = ClauseOperator(
                String(form["operator"].dropFirst(isNegated ? Self.negation.count : 0))
            )
            var clause = Clause(
                attribute: comparison == .segment ? "" : form["clause"],
                comparison,
                isNegated: isNegated,
                ignoresCase: form.has("any_case"),
                isLenient: form.has("lenient") && comparison.canBeLenient
            )
            guard comparison != .exists else { return clause }
            let words = form.lines("values").map { (value: ValueText.value($0), text: $0) }
            if form.has("typed") {
                clause.values = words.map(\.value)
            } else {
                clause.values =
                    Self.takesTexts(clause)
                    ? form.texts("values").map(Value.string) : clause.twinning(words)
            }
            if clause.hasShortVersion { clause.isLenient = true }
            if comparison.rawValue.hasPrefix("number_") {
                try form.lines("values").forEach(self.checkIsUnambiguous)
            }
            if comparison.rawValue.hasPrefix("number_"),
                case .string(let text) = clause.values.first(where: { $0.kind == .string })
            {
                throw self.notANumber(text)
            }
            guard !clause.values.isEmpty else {
                let sentence = self.flagWords.clause(clause)
                throw InputError(
                    self.say(
                        "Add a value to the condition “\(sentence)”.",
                        "Agrega un valor a la condición «\(sentence)»."
                    )
                )
            }
            return clause
        }
    }
}
