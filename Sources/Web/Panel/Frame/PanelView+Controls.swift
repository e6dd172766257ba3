internal import Flags
internal import Markup
internal import Service
internal import Views

/// The controls that all pages share.
extension PanelView {
    /// Who has a right that the caller lacks; `nil` if the caller has it.
    func whoMay(_ right: AccessAction) -> String? {
        guard !self.context.may(right) else { return nil }
        let (authority, question) = (self.context.caller.authority, self.context.question(right))
        guard !authority.role(in: question.environment).permits(right) else {
            return self.say(
                "Your token is limited to one environment.",
                "Tu token está limitado a un entorno."
            )
        }
        let role = self.name(of: right.leastRole)
        let needed = self.say("Requires the role \(role).", "Requiere el rol \(role).")
        let names = self.store.members(who: question).joined(separator: ", ")
        return names.isEmpty ? needed : needed + self.say(" Ask \(names).", " Pídeselo a \(names).")
    }

    /// Attributes for a button that needs a right: without it, the button says who has it.
    func needs(_ right: AccessAction) -> HTML {
        self.whoMay(right).map(HTML.disabled) ?? ""
    }

    /// A notice for a form that the caller can read, but not save.
    func readOnlyNotice(_ right: AccessAction) -> HTML {
        self.whoMay(right).map {
            .notice(.lock, "<b>\(self.say("Read only.", "Solo lectura."))</b> \($0)")
        } ?? ""
    }

    /// A button that starts an action with fixed fields; it cannot stand inside another form.
    func button(
        _ label: HTML,
        _ action: any PanelAction.Type,
        _ fields: [(String, String)],
        class style: String = "button",
        needs right: AccessAction? = nil
    ) -> HTML {
        """
        <form class="inline" method="post" action="\(self.link(to: action))">\(HTML.hidden(fields))\
        <button class="\(style)"\(self.needs(right ?? self.right(for: action)))>\(label)</button></form>
        """
    }

    /// A button that opens a `dialog`.
    func opener(
        _ label: HTML,
        dialog id: String,
        needs right: AccessAction,
        class style: String = "button"
    ) -> HTML {
        """
        <button class="\(style)" type="button" commandfor="\(id)" command="show-modal"\
        \(self.needs(right))>\(label)</button>
        """
    }

    /// A dialog with the form of an action; `verb` names the button of one that has no review.
    func dialog(
        _ id: String,
        title: String,
        _ action: any PanelAction.Type,
        _ fields: HTML,
        verb: String? = nil
    ) -> HTML {
        """
        <dialog id="\(id)" class="broad" aria-labelledby="\(id)-title">
        <form method="post" action="\(self.link(to: action))"><h2 id="\(id)-title">\(title)</h2>
        \(fields)
        <div class="acts">\(self.cancelButton(dialog: id))\
        <button class="button go">\(verb ?? self.say("Review…", "Revisar…"))</button></div></form></dialog>
        """
    }

    func cancelButton(dialog id: String) -> HTML {
        """
        <button class="button" type="button" commandfor="\(id)" command="close">\
        \(self.say("Cancel", "Cancelar"))</button>
        """
    }

    /// The bar at the end of a `form[data-edit]`, which appears with the first change.
    func saveBar(needs right: AccessAction) -> HTML {
        """
        <div class="savebar" data-unsaved><p><b>\(self.say("Unsaved changes", "Cambios sin guardar"))</b>\
        <small data-outdated>\(self.say(
            "Somebody else saved a change. The review merges both.",
            "Alguien más guardó un cambio. La revisión combina ambos."
        ))</small></p>
        <button class="button" type="reset">\(self.say("Discard", "Descartar"))</button>
        <button class="button go"\(self.needs(right))>\(self.say("Review and save…", "Revisar y guardar…"))</button></div>
        """
    }

    /// The search field `q` of a `form[data-filter]`.
    func searchField(_ label: String, placeholder: String) -> HTML {
        """
        <label class="search">\(icon: .search)<span class="sr">\(label)</span>\
        <input type="search" name="q" value="\(self.context.parameter("q"))" autocomplete="off" \
        placeholder="\(placeholder)"><kbd aria-hidden="true">/</kbd></label>
        """
    }

    /// A `select` of a `form[data-filter]`; its first option filters nothing.
    func filter(_ name: String, any: String, _ choices: [(String, String)]) -> HTML {
        let chosen = self.context.parameter(name)
        var all = [("", any)] + choices
        if !all.contains(where: { $0.0 == chosen }) { all.append((chosen, chosen)) }
        return
            "<select name=\"\(name)\" aria-label=\"\(any)\">\(HTML.options(all, chosen: chosen))</select>"
    }

    /// Sends a `form[data-filter]` in a browser without JavaScript.
    var filterButton: HTML {
        "<button class=\"button unscripted\">\(self.say("Filter", "Filtrar"))</button>"
    }

    /// A link to a table of `PanelPage.download`, with the filters of the page.
    func csvLink(_ name: String, _ text: String? = nil) -> HTML {
        """
        <a class="csv" href="\(self.link(changing: ["download": name, "page": ""]))" download>\
        \(icon: .fall) \(text ?? self.say("Download CSV", "Descargar CSV"))</a>
        """
    }

    /// What a page shows while it has nothing: the first step.
    func empty(_ title: String, _ text: String, action: HTML = "", command: String = "") -> HTML {
        """
        <div class="empty fresh"><h2>\(title)</h2><p>\(text)</p><div class="acts">\(action)</div>\
        \(if: !command.isEmpty, "<pre class=\"code\">\(command)</pre>")</div>
        """
    }

    /// A command to suggest, which acts in the environment of the page.
    func suggesting(_ command: String) -> String {
        let place = self.environment
        return place.environment.isEmpty
            ? "bandera \(command) --organization \(place.organization)"
            : "bandera \(command) -e \(place)"
    }

    /// The name of an environment; production looks different from all others.
    func badge(_ id: EnvironmentID) -> HTML {
        let name = self.store.environment(id)?.name ?? ""
        return
            "<span class=\"env\(if: id.isProduction, " live")\">\(name.isEmpty ? id.environment : name)</span>"
    }
}
