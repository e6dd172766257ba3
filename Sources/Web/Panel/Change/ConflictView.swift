internal import Changes
internal import Flags
internal import Markup

/// Shows the fields that two people changed side by side, and asks which value to keep.
struct ConflictView: PanelView {
    let context: PanelContext
    let conflict: MergeConflict

    private var other: String {
        self.conflict.actor.isEmpty
            ? self.say("Somebody else", "Alguien más") : self.person(self.conflict.actor)
    }

    func step(_ form: PanelForm) -> ChangeStep {
        ChangeStep(
            title: self.say(
                "\(self.other) saved a change in the meantime",
                "\(self.other) guardó un cambio mientras tanto"
            ),
            status: 409,
            contents: """
                <form method="post" action="\(self.context.address.link)">
                \(form.carried)\(HTML.hidden([("_reason", form["_reason"])]))
                <div data-effect><p>\(self.say(
                    "You both changed the same fields. Choose what to keep; all other changes are merged.",
                    "Ambos cambiaron los mismos campos. Elige qué conservar; los demás cambios se combinan."
                ))</p></div>
                \(each: self.conflict.fields, self.sides)
                <div class="acts">\(self.backButton(self.say("Back", "Volver")))\
                <button class="button go">\(self.say("Review the merged version…", "Revisar la versión combinada…"))</button></div>
                </form>
                """
        )
    }

    private func sides(_ field: MergeConflict.Field) -> HTML {
        let words = FieldWords(context: self.context)
        let (theirs, mine) = words.difference(field.name, field.theirs, field.mine)
        func side(_ who: String, _ texts: [String], isMine: Bool) -> HTML {
            """
            <label><input type="radio" name="_keep.\(field.name)" required \
            value="\(FormMerge.choice(mine: isMine, field.name, theirs: field.theirs))">\
            <span><b>\(who)</b>\(each: texts.isEmpty ? ["–"] : texts, { "<small>\($0)</small>" })</span></label>
            """
        }
        return """
            <fieldset class="plans sides"><legend class="field">\(words.label(field.name))</legend>
            \(side(self.other, theirs, isMine: false))\(side(self.say("You", "Tú"), mine, isMine: true))</fieldset>
            """
    }
}
