internal import Markup

extension HTML.StringInterpolation {
    /// `\(icon: .plus)`.
    mutating func appendInterpolation(icon: PanelIcon) { self.appendInterpolation(icon.html) }

    /// `\(if: isChosen, " checked")`.
    mutating func appendInterpolation(if condition: Bool, _ html: @autoclosure () -> HTML) {
        if condition { self.appendInterpolation(html()) }
    }

    /// `\(each: names, { "<li>\($0)</li>" })`.
    mutating func appendInterpolation<Item>(each items: some Sequence<Item>, _ html: (Item) -> HTML)
    {
        for item in items { self.appendInterpolation(html(item)) }
    }
}

extension HTML {
    /// Hidden inputs, by name and value.
    static func hidden(_ fields: [(String, String)]) -> HTML {
        "\(each: fields, { "<input type=\"hidden\" name=\"\($0.0)\" value=\"\($0.1)\">" })"
    }

    /// The options of a `select`, by value and label.
    static func options(_ all: [(String, String)], chosen: String) -> HTML {
        "\(each: all, { "<option value=\"\($0.0)\"\(if: $0.0 == chosen, " selected")>\($0.1)</option>" })"
    }

    /// The suggestions of an input.
    static func datalist(_ id: String, _ values: some Sequence<String>) -> HTML {
        let shown = values.prefix(PanelLimits.choicesMax)
        return
            "<datalist id=\"\(id)\">\(each: shown, { "<option value=\"\($0)\"></option>" })</datalist>"
    }

    /// A labelled input.
    static func field(
        _ label: String,
        _ name: String,
        _ value: String = "",
        _ attributes: HTML = "",
        hint: String = ""
    ) -> HTML {
        """
        <label class="field">\(label)<input name="\(name)" value="\(value)" autocomplete="off" \
        \(attributes)>\(if: !hint.isEmpty, "<small>\(hint)</small>")</label>
        """
    }

    /// A labelled `select`.
    static func choice(
        _ label: String,
        _ name: String,
        _ all: [(String, String)],
        chosen: String
    ) -> HTML {
        "<label class=\"field\">\(label)<select name=\"\(name)\">\(self.options(all, chosen: chosen))</select></label>"
    }

    /// A labelled text area; browsers drop the first line break in it.
    static func textArea(
        _ label: String,
        _ name: String,
        _ value: String,
        _ attributes: HTML = "",
        hint: String = ""
    ) -> HTML {
        "<label class=\"field\">\(label)<textarea name=\"\(name)\" rows=\"2\" \(attributes)>\n\(value)</textarea>\(if: !hint.isEmpty, "<small>\(hint)</small>")</label>"
    }

    /// Attributes for a button that cannot be pressed, and says why.
    static func disabled(because reason: String) -> HTML {
        " aria-disabled=\"true\" title=\"\(reason)\""
    }

    /// A box that says what is in the way; `.warn` and `.bad` also colour it.
    static func notice(_ icon: PanelIcon, _ text: HTML) -> HTML {
        "<div class=\"notice\(if: icon == .warn || icon == .bad, " \(icon.rawValue)")\">\(icon: icon)<div>\(text)</div></div>"
    }

    /// A wide table that the keyboard can scroll.
    static func scrolling(_ label: String, _ table: HTML) -> HTML {
        "<div class=\"scroll\" role=\"group\" tabindex=\"0\" aria-label=\"\(label)\">\(table)</div>"
    }
}
