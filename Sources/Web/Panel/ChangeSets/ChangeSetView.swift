internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import Service
internal import Views

/// A change set that is proposed or scheduled.
struct ChangeSetView: PanelView {
    let context: PanelContext
    let set: ChangeSet

    /// The names of the objects that it changes, or their kinds and numbers.
    var title: String {
        let others = self.store.objects(of: self.set.id, in: self.environment)
            .filter { $0.kind != .flag }.map(\.subject)
        let flags = self.set.flags
        guard flags.count < ChangeSetLimits.flagsNamedMax else {
            return "\(flags.prefix(3).joined(separator: ", "))… (\(self.size))"
        }
        let isNamed = !others.isEmpty && self.set.objectCount <= ChangeSetLimits.flagsNamedMax
        let names = flags + (isNamed ? others : [])
        let all =
            (names.isEmpty ? [] : [self.flagWords.some(names)]) + (isNamed ? [] : self.tallies)
        return all.isEmpty ? self.size : all.joined(separator: ", ")
    }

    /// Its act, such as `Turn off quick_pay`; `nil` unless it only switches or releases one flag.
    var headline: String? {
        let commands = self.store.parts(of: self.set.id, in: self.environment).map(\.command)
        guard commands.count == self.set.count, self.set.flags.count == 1,
            let flag = self.store.flag(self.environment, FlagKey(self.set.flags[0]))
        else { return nil }
        if self.set.source == ChangeSet.switchSource {
            return self.headline(switching: flag, by: commands)
        }
        var (patch, plan): (FlagPatch, ReleasePlan?) = (FlagPatch(), nil)
        for command in commands {
            switch command {
            case .updateFlag(self.environment, _, let own) where patch == FlagPatch(): patch = own
            case .startRelease(self.environment, _, let own): plan = own
            default: return nil
            }
        }
        var rest = patch
        (rest.enabled, rest.status, rest.rollout) = (nil, nil, nil)
        let name = flag.key.rawValue
        guard rest == FlagPatch(), [nil, .active].contains(patch.status) else { return nil }
        if let plan {
            guard let share = plan.steps.first?.rollout.map(self.flagWords.percent) else {
                return nil
            }
            return self.say(
                "Release \(name), starting at \(share)",
                "Lanzar \(name), empezando por el \(share)"
            )
        }
        if patch.enabled == false { return self.say("Turn off \(name)", "Apagar \(name)") }
        if patch.enabled == true || patch.status != nil {
            return self.say("Turn on \(name)", "Encender \(name)")
        }
        return patch.rollout.map(self.flagWords.percent).map {
            self.say("Set \(name) to \($0)", "Poner \(name) al \($0)")
        }
    }

    private func headline(switching flag: Flag, by commands: [Command]) -> String {
        var after = flag
        for command in commands.flatMap(\.singleChanges) {
            switch command {
            case .updateFlag(_, _, let patch): patch.fill(&after.definition)
            case .removeOverride(_, _, let level, let subject):
                after.targeting.overrides.removeAll { $0.level == level && $0.subject == subject }
            case .setOverride(_, _, let new):
                after.targeting.overrides.removeAll {
                    $0.level == new.level && $0.subject == new.subject
                }
                after.targeting.overrides.append(new)
            default: break
            }
        }
        if flag.isServing == after.isServing, let ended = after.exceptions(endedSince: flag) {
            let who = ended.phrase(names: self.flagWords.names).text(in: self.format.language)
            return self.say(
                "Remove the exception of \(flag.key) for \(who)",
                "Quitar la excepción de \(flag.key) para \(who)"
            )
        }
        let rows = (flag.isServing == after.isServing ? after.recipientRows(since: flag) : nil)?
            .map(\.row)
        guard rows != nil || after.enabled else {
            return self.say("Turn off \(flag.key)", "Apagar \(flag.key)")
        }
        let who =
            (rows?.phrase(names: self.flagWords.names) ?? self.flagWords.recipients(of: after).who)
            .text(in: self.format.language)
        return rows?.first?.isException == true
            ? self.say("Turn off \(flag.key) for \(who)", "Apagar \(flag.key) para \(who)")
            : self.say("Turn on \(flag.key) for \(who)", "Encender \(flag.key) para \(who)")
    }

    /// The number of its changes.
    var size: String {
        self.count(self.set.objectCount, ("change", "changes"), ("cambio", "cambios"))
    }

    /// The numbers of its changes of other objects than flags, such as `3 companies`.
    private var tallies: [String] {
        let nouns = [
            ("segment", ("segment", "segments"), ("segmento", "segmentos")),
            ("company", ("company", "companies"), ("empresa", "empresas")),
            ("plan", ("plan", "plans"), ("plan", "planes")),
            ("environment", ("environment", "environments"), ("entorno", "entornos")),
            ("organization", ("organization", "organizations"), ("organización", "organizaciones")),
        ]
        return nouns.compactMap { kind, english, spanish in
            let number = self.set.objectCounts.filter { $0.kind == kind }.reduce(0) {
                $0 + Int($1.count)
            }
            return number > 0 ? self.count(number, english, spanish) : nil
        }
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

    /// Its first differences or those of a page of its parts, for all objects or for some.
    func difference(
        of only: Set<ChangedObject>? = nil,
        showsEffects: Bool = false,
        page: Range<Int>? = nil,
        planned: PlanView? = nil
    ) -> HTML {
        let run =
            planned
            ?? self.store.plan(
                ofSet: self.set.id,
                in: self.environment,
                changing: only,
                parts: page ?? 0..<PanelLimits.previewPartsMax
            )
        guard let run else { return "" }
        let plan = run.plan
        let omitted = only == nil ? self.set.count - plan.writes.count : 0
        let objects = run.previews(seenFrom: self.environment).filter {
            !DifferenceView.sideEffects.contains($0.kind)
        }
        let shown = objects.prefix(page == nil ? PanelLimits.differencesMax : .max)
        let isNamed =
            objects.count > 1 || objects.contains { $0.kind != "flag" || $0.subject != self.title }
        let lines = shown.map { self.part($0, isNamed: isNamed) }
        let hidden = page == nil ? objects.count - shown.count + omitted : 0
        let effects: HTML =
            showsEffects && only == nil && omitted == 0
            ? self.consequences(
                plan.impact,
                isProposed: self.set.state == .proposed,
                isScheduled: self.set.at != nil
            ) : ""
        // Lists mark the problem themselves.
        var warnings = page != nil ? plan.problem.map { [$0] } ?? [] : []
        if showsEffects { warnings += plan.conflicts + plan.advice }
        let assumption = self.tell(
            "<p class=\"any\">If the changes that are scheduled earlier run:</p>",
            "<p class=\"any\">Si se ejecutan los cambios programados antes:</p>"
        )
        // The headline and the effects say what the fields would.
        let isFolded = page == nil && !effects.text.isEmpty && self.headline != nil
        return """
            \(if: plan.followsSchedules, assumption)\(isFolded ? [] : lines)\(each: plan.writes.map(\.command), self.sentence)\(if: hidden > 0, "<p class=\"diff\">\(self.more(hidden)) \(self.allChanges)</p>")\
            \(effects)\(if: self.set.conflict == nil, self.notices(warnings))\(if: isFolded, self.underDetails("\(lines)"))
            """
    }

    private func part(_ object: WritePreview, isNamed: Bool) -> HTML {
        let lines = DifferenceView(context: self.context).lines(object.before, object.after)
        guard isNamed else { return lines }
        let verb =
            object.before == .null
            ? self.say("Creates", "Crea")
            : object.after == .null ? self.say("Removes", "Elimina") : self.say("Changes", "Cambia")
        let noun = AuditWords.kinds.first { $0.id == object.kind }?.definite
        return """
            <div class="set-part"><p>\(verb) \(noun.map { self.say($0.english, $0.spanish) } ?? "") \
            <code>\(object.subject)</code></p>\(lines)</div>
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
        case .changeGuardrails(_, let key, let guardrails, let requireProof):
            return
                "<p class=\"diff\">\(key.rawValue): \(self.sentence(changingTo: guardrails, requireProof: requireProof))\(self.lost(by: guardrails, of: key.rawValue))</p>"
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
