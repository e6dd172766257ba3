internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The last step of a change.
struct ChangeOutcome: PanelView {
    let context: PanelContext

    /// With JavaScript, `data-done` becomes a message on the next page, unless there is a result.
    func saved(_ change: PanelChange, at revision: Revision) -> ChangeStep {
        let destination = change.destination?(revision)
        let next = self.say("Continue", "Continuar")
        let button: HTML =
            destination.map { "<a class=\"button go\" href=\"\($0)\" data-next>\(next)</a>" }
            ?? self.backButton(next)
        return ChangeStep(
            title: change.title,
            contents: """
                <div data-done\(if: change.result != nil, " data-stay")>\
                \(self.say("Saved.", "Guardado.")) \(change.undo?(revision) ?? "")</div>
                \(change.result ?? "")<div class="acts">\(button)</div>
                """
        )
    }

    /// The same after the change's `followUp`.
    func followed(_ change: PanelChange, at revision: Revision) async -> ChangeStep {
        guard let followUp = change.followUp else { return self.saved(change, at: revision) }
        do {
            var change = change
            let (last, result) = try await followUp(revision)
            change.result = result
            return self.saved(change, at: last)
        } catch {
            return self.failure(error)
        }
    }

    /// The outcome of a change set.
    func step(_ change: PanelChange, _ run: PlanView, _ answer: ChangeResponse) -> ChangeStep {
        let state = ChangeSet.State(rawValue: answer.state)
        if state == .proposed { return self.proposed(at: answer.at) }
        if state == .scheduled, let time = answer.at { return self.scheduled(at: time) }
        var change = change
        let isEdit = run.plan.objects.items.allSatisfy {
            ["flag", "segment", "company", "plan"].contains($0.kind) && $0.action != "remove"
        }
        change.undo = nil
        if state == .applied, isEdit {
            change.undo = { _ in ChangeUndoAction(context: self.context).button(answer.id) }
        }
        return self.saved(change, at: answer.revision)
    }

    private func scheduled(at time: Timestamp) -> ChangeStep {
        let time = ScheduleField(context: self.context).words(time)
        let text = self.tell(
            "The change will be made on <b>\(time)</b>. If somebody makes a conflicting change first, it does not run and raises an alert.",
            "El cambio se hará el <b>\(time)</b>. Si alguien hace antes un cambio en conflicto, no se ejecuta y genera una alerta."
        )
        return ChangeStep(
            title: self.say("Change scheduled", "Cambio programado"),
            contents: """
                <p data-done data-stay>\(text)</p>
                <div class="acts">\(self.backButton(self.say("Close", "Cerrar")))\
                <a class="button go" href="\(self.link(.releases))#coming">\(self.say("See what is coming", "Ver los próximos cambios"))</a></div>
                """
        )
    }

    func proposed(at time: Timestamp? = nil) -> ChangeStep {
        let deadline = time.map(ScheduleField(context: self.context).words).map {
            self.tell(
                " If it is approved in time, the change will be made on <b>\($0)</b>.",
                " Si se aprueba a tiempo, el cambio se hará el <b>\($0)</b>."
            )
        }
        return ChangeStep(
            title: self.say("Approval requested", "Aprobación solicitada"),
            contents: """
                <p data-done data-stay>\(self.say(
                    "Nothing changes until somebody else approves the proposal.",
                    "Nada cambia hasta que otra persona apruebe la propuesta."
                ))\(deadline ?? "")</p>
                <div class="acts">\(self.backButton(self.say("Close", "Cerrar")))\
                <a class="button go" href="\(self.link(.approvals))">\(self.say("See the proposal", "Ver la propuesta"))</a></div>
                """
        )
    }

    /// Asks for a new sign-in, for a change that has no review.
    func renewal(before change: PanelChange) -> ChangeStep {
        let back = self.backButton(self.say("Back", "Volver"))
        return ChangeStep(
            title: change.title,
            status: 409,
            contents:
                "<div data-problem>\(self.renewalNotice)</div><div class=\"acts\">\(back)</div>"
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

    /// With JavaScript, `data-problem` moves into the form, to the input that it names.
    private func problem(_ failure: PanelFailure, _ text: HTML) -> ChangeStep {
        ChangeStep(
            title: failure.title,
            status: failure.status.httpStatus,
            contents: """
                <div data-effect data-problem="\(failure.field)"\(if: failure.status.code == .alreadyExists, " data-taken")>\
                \(HTML.notice(.bad, text))</div>
                <div class="acts">\(self.backButton(self.say("Back", "Volver")))</div>
                """
        )
    }
}
