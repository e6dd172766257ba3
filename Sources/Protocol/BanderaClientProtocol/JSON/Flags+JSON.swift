package import Flags

extension GetFlagResponse: JSONAnswer {
    /// The flag alone.
    package func write(to json: inout JSONWriter) { json.flag(self.flag) }
}

extension HistoryResponse: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("history", self.rows)
        if self.isPruned { json.member("pruned", true) }
        json.member("has_more", self.hasMore)
        json.endObject()
    }
}

extension HistoryRow: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("revision", self.revision.rawValue)
        json.member("environment", self.environment.description)
        json.member("key", self.after.key.rawValue)
        json.name("time")
        json.time(self.time)
        json.member("actor", self.actor)
        if !self.token.isEmpty { json.member("token", self.token) }
        json.member("action", self.action.rawValue)
        json.member("reason", self.reason)
        json.name("before")
        if let before = self.before { json.flag(before) } else { json.null() }
        json.name("after")
        json.flag(self.after)
        json.endObject()
    }
}
