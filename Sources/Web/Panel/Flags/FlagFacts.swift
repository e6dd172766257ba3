internal import Flags
internal import Markup
internal import Views

/// The values of a flag, and the flags that require it.
struct FlagFacts: PanelView {
    let context: PanelContext
    let flag: Flag

    var html: HTML { "<div id=\"facts\">\(self.values)\(self.dependents)</div>" }

    /// The type: `Number (integer)`.
    var type: String {
        let name = self.flagWords.name(of: self.flag.kind)
        return switch self.flag.definition.servedType {
        case .integer: name + self.say(" (integer)", " (entero)")
        case .float: name + self.say(" (float)", " (decimal)")
        default: name
        }
    }

    private var values: HTML {
        let all = self.flag.variations
        guard
            self.flag.kind != .bool
                || all.contains(where: { ValueText.value(of: $0.name, among: all) != nil })
        else { return "" }
        let rows = all.prefix(PanelLimits.rowsMax).map { variation -> HTML in
            "<div><dt>\(FlagWords.badge(variation.name, of: self.flag))</dt><dd>\(self.code(variation.value))</dd></div>"
        }
        let schema: HTML = """
            <details class="data"><summary>\(self.say("Schema", "Esquema"))</summary>\(self.code(self.flag.labels.schema))</details>
            """
        return """
            <section id="values"><h2>\(self.say("Values", "Valores")) <small>\(self.type)</small></h2>
            <dl class="values">\(rows)</dl>\(if: all.count > rows.count, "<p>\(self.more(all.count - rows.count))</p>")
            \(if: self.flag.labels.schema != .null, schema)</section>
            """
    }

    private func code(_ value: Value) -> HTML {
        "<pre class=\"code\">\(ValueText.cut(ValueText.indented(value), to: PanelLimits.differenceLettersMax))</pre>"
    }

    private var dependents: HTML {
        let change = Change(revision: .zero, environment: self.environment, item: .flag(self.flag))
        let all = self.store.flags(affectedBy: [change], in: self.environment).filter { key in
            guard let other = self.store.flag(self.environment, key) else { return false }
            return !other.isArchived
                && other.targeting.prerequisites.contains { $0.flag == self.flag.key }
        }
        guard !all.isEmpty else { return "" }
        let shown = all.prefix(PanelLimits.rowsMax)
        return """
            <section id="dependents"><h2>\(self.say("Required by", "Requerido por")) <small>\(self.say(
                "a change here can turn these flags off",
                "un cambio aquí puede apagar estos flags"
            ))</small></h2>
            <ul class="rules">\(each: shown, { "<li>\(self.flagWords.anchor($0))</li>" })\
            \(if: all.count > shown.count, "<li>\(self.more(all.count - shown.count))</li>")</ul></section>
            """
    }
}
