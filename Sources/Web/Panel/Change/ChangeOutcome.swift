internal import BanderaWire
internal import Flags
internal import Gateway
internal import Markup

/// The last step of a change.
struct ChangeOutcome: PanelView {
    let context: PanelContext

    /// With JavaScript, `data-done` becomes a message on the next page, unless there is a result.
    func saved(_ change: PanelChange, at revision: Revision) -> ChangeStep {
        let name = self.format.revision(revision)
        let destination = change.destination?(revision)
        let next = self.say("Continue", "Continuar")
        let button: HTML =
            destination.map { "<a class=\"button go\" href=\"\($0)\" data-next>\(next)</a>" }
            ?? self.backButton(next)
        return ChangeStep(
            title: change.title,
            contents: """
                <div data-done\(if: change.result != nil, " data-stay")>\
                \(self.say("Saved as \(name).", "Guardado como \(name).")) \(change.undo?(revision) ?? "")</div>
                \(change.result ?? "")<div class="acts">\(button)</div>
                """
        )
    }

    var proposed: ChangeStep {
        ChangeStep(
            title: self.say("Approval requested", "Aprobación solicitada"),
            contents: """
                <p data-done data-stay>\(self.say(
                    "Nothing changes until somebody else approves the proposal.",
                    "Nada cambia hasta que otra persona apruebe la propuesta."
                ))</p>
                <div class="acts">\(self.backButton(self.say("Close", "Cerrar")))\
                <a class="button go" href="\(self.link(.releases))">\(self.say("See the proposal", "Ver la propuesta"))</a></div>
                """
        )
    }

    /// Asks for a new sign-in, for a change that has no review.
    func renewal(before change: PanelChange) -> ChangeStep {
        let back = self.backButton(self.say("Back", "Volver"))
        return ChangeStep(
            title: change.title,
            status: 409,
            contents: "\(self.renewalNotice)<div class=\"acts\">\(back)</div>"
        )
    }

    func forbidden(_ advice: String) -> ChangeStep {
        let failure = PanelFailure(Status(code: .permissionDenied), language: self.format.language)
        return self.problem(failure, "\(advice)")
    }

    func failure(_ error: any Error, saved: Int = 0, of total: Int = 0) -> ChangeStep {
        let failure = PanelFailure(error, language: self.format.language)
        let (some, all) = (self.format.whole(saved), self.format.whole(total))
        let partial = self.say(
            "\(some) of \(all) changes were saved.",
            "Se guardaron \(some) de \(all) cambios."
        )
        let unknown = self.say(
            "The change may still be applied. Check the page before you repeat it.",
            "El cambio aún puede aplicarse. Revisa la página antes de repetirlo."
        )
        let isUnknown = total > 0 && failure.status.httpStatus >= 500
        return self.problem(
            failure,
            "\(failure.detail)\(if: saved > 0, "<p>\(partial)</p>")\(if: isUnknown, "<p>\(unknown)</p>")"
        )
    }

    private func problem(_ failure: PanelFailure, _ text: HTML) -> ChangeStep {
        ChangeStep(
            title: failure.title,
            status: failure.status.httpStatus,
            contents: """
                <div data-effect>\(HTML.notice(.bad, text))</div>
                <div class="acts">\(self.backButton(self.say("Back", "Volver")))</div>
                """
        )
    }
}
