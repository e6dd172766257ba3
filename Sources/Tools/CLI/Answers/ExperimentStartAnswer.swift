internal import BanderaClientProtocol
internal import Experiments
internal import Flags

/// An experiment that was started, proposed or only checked.
struct ExperimentStartAnswer: JSONAnswer {
    let change: WriteAnswer
    let plan: ExperimentPlan
    let sizing: ExperimentSizing?

    func write(to json: inout JSONWriter) {
        json.beginObject()
        self.change.writeContents(to: &json)
        json.member("plan", self.plan.document)
        if let sizing = self.sizing {
            json.name("sizing")
            SizingAnswer(sizing: sizing).write(to: &json)
        }
        json.endObject()
    }
}

/// The size, length and power of an experiment.
struct SizingAnswer: JSONAnswer {
    let sizing: ExperimentSizing

    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("baseline", self.sizing.baseline)
        json.member("effect", self.sizing.effect)
        json.member("power", self.sizing.power)
        json.member("units", self.sizing.units)
        json.member("feasible", self.sizing.isFeasible)
        json.member("days", self.sizing.days)
        json.members("weeks", self.sizing.weeks) { week, json in
            json.beginObject()
            json.member("week", week.number)
            json.member("units", week.units)
            json.member("power", week.power)
            json.endObject()
        }
        json.endObject()
    }
}
