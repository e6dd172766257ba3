internal import Flags
internal import Markup

/// Parts of the pages that show a list.
extension PanelView {
    /// The tabs of a `form[data-filter]`, by value and label.
    func filterTabs(_ name: String, legend: String, _ tabs: [(String, HTML)]) -> HTML {
        let chosen = self.context.parameter(name)
        let labels = tabs.map { value, label -> HTML in
            """
            <label><input type="radio" name="\(name)" value="\(value)"\(if: value == chosen, " checked")>\
            <span>\(label)</span></label>
            """
        }
        return
            "<fieldset class=\"tabs\"><legend class=\"sr\">\(legend)</legend>\(labels)</fieldset>"
    }

    /// Replaces a list whose filters match nothing.
    func noMatch(_ title: String) -> HTML {
        """
        <div class="empty"><h2>\(title)</h2><p class="acts"><a class="button" href="\(self.context.address.link)">\
        \(self.say("Clear the filters", "Quitar los filtros"))</a></p></div>
        """
    }

    /// A link back to the list of this section.
    var sectionCrumb: HTML {
        let section = self.context.address.section
        return
            "<p class=\"crumbs\"><a href=\"\(self.link(section))\">\(section.label(in: self.format.language).name)</a></p>"
    }

    /// The error for a download above its limit; `command` has no such limit.
    func exportTooLarge(command: String) -> InputError {
        InputError(
            self.say(
                "The download is too large. Narrow the filters, or run “\(command)”.",
                "La descarga es demasiado grande. Acota los filtros o ejecuta “\(command)”."
            )
        )
    }
}
