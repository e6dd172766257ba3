internal import BanderaClientProtocol
internal import Flags

/// The steps of `apply`.
struct ApplyAnswer: JSONAnswer {
    let steps: [ApplyStep]
    /// The revisions that the steps ended with; `nil` for a dry run.
    let revisions: [Revision]?
    let effects: [UserEffect]

    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("dry_run", self.revisions == nil)
        json.members("applied", Array(self.steps.enumerated())) { item, json in
            let step = item.element
            json.beginObject()
            json.member("action", step.action.rawValue)
            json.member("kind", step.difference.kind)
            json.member("environment", step.environment?.description)
            json.member("subject", step.difference.subject)
            json.member("revision", self.revisions?[item.offset].rawValue)
            json.member("differences", step.difference.entries)
            json.endObject()
        }
        self.effects.writeMember(to: &json)
        json.endObject()
    }
}
