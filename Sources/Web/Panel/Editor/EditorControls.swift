internal import Flags
internal import Markup

/// The controls that `edit.js` enhances.
extension PanelView {
    /// A list with one value on each line, which becomes chips.
    ///
    /// - Parameters:
    ///   - suggestions: a `NameKind`.
    ///   - field: the name of the field nearby whose value is that kind, instead.
    func chips(
        _ label: String,
        _ name: String,
        _ lines: [String],
        suggestions: String = "",
        by field: String = ""
    ) -> HTML {
        """
        <span class="list"><textarea name="\(name)" rows="3" aria-label="\(label)" data-chips\
        \(if: !(suggestions + field).isEmpty, " data-suggest=\"\(suggestions)\" data-suggest-by=\"\(field)\"") \
        data-add="\(self.say("Add", "Agregar"))" data-drop="\(self.say("Remove", "Quitar"))">\
        \(lines.joined(separator: "\n"))</textarea></span>
        """
    }

    /// A labelled list of texts; `PanelForm.texts` reads it.
    func listField(
        _ label: String,
        _ name: String,
        _ texts: [String],
        suggestions: String = "",
        by field: String = ""
    ) -> HTML {
        "<div class=\"field\"><span>\(label)</span>\(self.chips(label, name, texts.map(ValueText.line), suggestions: suggestions, by: field))</div>"
    }

    /// A button that appends a `template` to the list before it.
    func addButton(_ label: String, template: String, class style: String = "link") -> HTML {
        "<button class=\"\(style) scripted\" type=\"button\" data-append=\"\(template)\">\(icon: .plus)\(label)</button>"
    }

    /// A button that removes the list item around it.
    var removeButton: HTML {
        "<button class=\"icon scripted\" type=\"button\" data-remove aria-label=\"\(self.say("Remove", "Quitar"))\">\(icon: .x)</button>"
    }

    /// Rows of fields that can be added and removed.
    func repeated<Item>(
        _ items: [Item],
        blank: Item,
        id: String,
        add label: String,
        _ row: (Item) -> HTML
    ) -> HTML {
        """
        <ul class="repeated">\(each: items, { "<li><div class=\"row\">\(row($0))</div>\(self.removeButton)</li>" })</ul>
        \(self.addButton(label, template: id))
        <template id="\(id)"><li><div class="row">\(row(blank))</div>\(self.removeButton)</li></template>
        """
    }
}

extension PanelForm {
    /// The texts of a `listField`.
    func texts(_ name: String) -> [String] { self.lines(name).map(ValueText.string) }

    /// A field with its white space, so that a value that nobody has edited stays the same.
    func exact(_ name: String) -> String { self.all(name).last ?? "" }
}
