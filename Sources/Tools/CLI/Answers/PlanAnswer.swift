internal import Flags

/// A plan and what it grants.
struct PlanAnswer: JSONAnswer {
    let plan: Plan
    let grants: [PlanGrant]

    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("plan", self.plan.document)
        json.members("grants", self.grants) { grant, json in
            json.beginObject()
            json.member("environment", grant.environment.description)
            json.member("key", grant.flag.rawValue)
            json.member("variation", grant.override.variation)
            json.member("locked", grant.override.isLocked)
            json.endObject()
        }
        json.endObject()
    }
}
