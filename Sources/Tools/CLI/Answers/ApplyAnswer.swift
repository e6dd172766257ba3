internal import BanderaClientProtocol
internal import Declarative
internal import Flags

/// The steps of `apply`.
struct ApplyAnswer: JSONAnswer {
    let steps: [ApplyStep]
    let outcome: ApplyOutcome
    let effects: [UserEffect]
    let warnings: [String]
    let drift: [FileDrift]

    func write(to json: inout JSONWriter) {
        json.beginObject()
        let (outcome, sets) = (self.outcome, self.outcome.times)
        json.member("dry_run", outcome.isDryRun)
        json.member("state", outcome.state)
        json.member("change_set", sets.count == 1 ? sets[0].id.rawValue : nil)
        json.member("at", sets.count == 1 ? sets[0].at?.rfc3339 : nil)
        json.members("applied", Array(self.steps.enumerated())) { item, json in
            let step = item.element
            json.beginObject()
            json.member("action", step.action.rawValue)
            json.member("kind", step.difference.kind)
            json.member("environment", step.environment?.description)
            json.member("subject", step.difference.subject)
            json.member(
                "revision",
                outcome.isDryRun ? nil : outcome.revisions[item.offset]?.rawValue
            )
            json.member("change_set", outcome.isDryRun ? nil : outcome.sets[item.offset]?.rawValue)
            json.member("differences", step.difference.entries)
            json.endObject()
        }
        self.effects.writeMember(to: &json)
        json.members("warnings", self.warnings) { warning, json in json.value(.string(warning)) }
        if !self.drift.isEmpty { json.member("drift", self.drift) }
        if !outcome.rescheduled.isEmpty { json.member("rescheduled", outcome.rescheduled) }
        json.endObject()
    }
}
