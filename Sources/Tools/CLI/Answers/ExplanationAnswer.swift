internal import BanderaClientProtocol
internal import Flags

/// An evaluation with the overrides at each level.
struct ExplanationAnswer: JSONAnswer {
    let evaluation: EvaluationAnswer
    let levels: [OverrideOutcome]

    func write(to json: inout JSONWriter) {
        json.beginObject()
        self.evaluation.writeMembers(to: &json)
        json.members("levels", self.levels) { outcome, json in
            json.beginObject()
            json.member("level", outcome.level.rawValue)
            json.member("override", outcome.override?.document ?? Value.null)
            json.member("decides", outcome.decides)
            json.endObject()
        }
        json.member("explanation", self.evaluation.response.explanation?.document ?? Value.null)
        json.endObject()
    }
}
