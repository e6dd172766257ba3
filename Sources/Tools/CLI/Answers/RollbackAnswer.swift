internal import BanderaClientProtocol
internal import Flags

/// A rollback, its delivery times, and the nodes that did not confirm it.
struct RollbackAnswer: JSONAnswer {
    let change: WriteAnswer
    let summary: DeliverySummary

    func write(to json: inout JSONWriter) {
        json.beginObject()
        self.change.writeMembers(to: &json)
        json.members("regions", self.summary.regions) { region, json in
            json.beginObject()
            json.member("region", region.region)
            json.member("watchers", region.watchers)
            json.member("acknowledged", region.acknowledged)
            json.member("milliseconds", region.milliseconds)
            json.endObject()
        }
        json.member("deliveries", self.summary.deliveries)
        json.members("missed", self.summary.reach?.subscribers ?? []) { $0.write(to: &$1) }
        json.members("missing", self.summary.missing) { node, json in
            json.beginObject()
            json.member("region", node.region)
            json.member("node", node.id)
            json.endObject()
        }
        json.member("complete", self.summary.isComplete)
        json.endObject()
    }
}
