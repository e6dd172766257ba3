internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Markup
internal import Service

/// A change set that is proposed or scheduled.
struct ChangeSetView: PanelView {
    let context: PanelContext
    let set: ChangeSet

    /// The flags that it changes, or the number of its changes.
    var title: String {
        let flags = self.set.flags
        guard !flags.isEmpty else {
            return self.count(self.set.count, ("object", "objects"), ("objeto", "objetos"))
        }
        guard flags.count == ChangeSetLimits.flagsNamedMax else {
            return self.flagWords.some(flags)
        }
        let total = self.count(self.set.count, ("change", "changes"), ("cambio", "cambios"))
        return "\(flags.prefix(3).joined(separator: ", "))… (\(total))"
    }

    /// Its time; empty if it has none.
    var time: HTML { self.set.at.map(ScheduleField(context: self.context).words) ?? "" }

    /// The later change that keeps it from running; `nil` if there is none.
    var conflict: HTML? {
        guard var conflict = self.set.conflict else { return nil }
        conflict.actor = self.person(conflict.actor)
        conflict.fields = conflict.fields.map(FieldWords(context: self.context).label)
        return .message(conflict.phrase, in: self.format.language)
    }

    /// The link to the page with all its parts.
    var allChanges: HTML {
        "<a href=\"\(self.link(.releases, self.set.id.description))\">\(self.say("Show all changes", "Ver todos los cambios"))</a>"
    }

    /// Its first differences or those of a page of its parts, for all objects or for one flag.
    func difference(
        of key: FlagKey? = nil,
        showsEffects: Bool = false,
        page: Range<Int>? = nil
    ) -> HTML {
        let preview = self.store.preview(
            of: self.set.id,
            in: self.environment,
            changing: key,
            parts: page ?? 0..<PanelLimits.previewPartsMax
        )
        let (view, language) = (DifferenceView(context: self.context), self.format.language)
        let objects = preview.previews.filter { !DifferenceView.sideEffects.contains($0.kind) }
        let shown = objects.prefix(page == nil ? PanelLimits.differencesMax : .max)
        let isNamed = key == nil && (objects.count > 1 || objects.first?.subject != self.title)
        let lines = shown.map { object -> HTML in
            "\(if: isNamed, "<p class=\"diff\"><code>\(object.subject)</code></p>")\(view.lines(object.before, object.after))"
        }
        let hidden = page == nil ? objects.count - shown.count + preview.omitted : 0
        let impact = self.set.state == .proposed ? preview.impact.onceApproved : preview.impact
        let effects = (showsEffects ? impact.notes : []).map { note -> HTML in
            "<p>\(HTML.message(note.text, in: language)).</p>"
        }
        let problem = preview.problem.map { HTML.notice(.warn, .message($0, in: language)) }
        return """
            \(lines)\(each: preview.commands, self.sentence)\(if: hidden > 0, "<p class=\"diff\">\(self.more(hidden)) \(self.allChanges)</p>")\
            \(effects)\(if: self.set.conflict == nil, problem ?? "")
            """
    }

    /// The parts that the differences of objects do not show.
    private func sentence(_ command: Command) -> HTML {
        if case .startRelease(_, let key, let plan) = command {
            let steps = ReleaseWords(context: self.context).plan(plan)
            let text = self.say("Start the release of \(key)", "Iniciar el lanzamiento de \(key)")
            return "<p class=\"diff\">\(text): \(steps)</p>"
        }
        guard case .tenancy(let command) = command else { return "" }
        switch command.kind {
        case .startExperiment(_, let key, let plan):
            let text = self.say("Start an experiment on \(key)", "Iniciar un experimento de \(key)")
            return
                "<p class=\"diff\">\(text)</p>\(ExperimentPlanView(context: self.context, plan: plan).html)"
        case .stopExperiment(_, let key, _):
            let text = self.say("Stop the experiment on \(key)", "Detener el experimento de \(key)")
            return "<p class=\"diff\">\(text)</p>"
        default: return ""
        }
    }

    var cancelButton: HTML {
        self.button(
            self.tell("Cancel…", "Cancelar…"),
            ChangeSetCancelAction.self,
            [("id", self.set.id.description)],
            needs: self.set.author == self.context.caller.actor ? .prepare : .release
        )
    }
}
