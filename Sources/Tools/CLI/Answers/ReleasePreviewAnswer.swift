internal import BanderaReleases
internal import Flags

/// The preview of a release plan.
struct ReleasePreviewAnswer: JSONAnswer {
    let environment: EnvironmentID
    let key: FlagKey
    let steps: [ReleasePreview]
    var guardrails: [Guardrail] = []

    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("environment", self.environment.description)
        json.member("key", self.key.rawValue)
        json.members("steps", self.steps) { step, json in
            json.beginObject()
            json.member("step", step.step + 1)
            json.name("earliest_start")
            json.time(step.earliestStart)
            json.name("earliest_end")
            json.time(step.earliestEnd)
            json.member("rollout_percentage", step.rollout.percent)
            json.member("audience", step.audience.document)
            json.member("approvals", step.approvals)
            json.member("evaluations_min", step.evaluationsMin)
            json.endObject()
        }
        if !self.guardrails.isEmpty { json.member("guardrails", self.guardrails.map(\.document)) }
        json.endObject()
    }
}
