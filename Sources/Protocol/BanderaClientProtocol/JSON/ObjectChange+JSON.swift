package import Flags

extension ObjectChange: JSONAnswer {
    /// The values that differ.
    package var difference: Difference {
        Difference(kind: self.kind, subject: self.subject, before: self.before, after: self.after)
    }

    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("action", self.action)
        json.member("kind", self.kind)
        if !self.environment.isEmpty { json.member("environment", self.environment) }
        json.member("subject", self.subject)
        json.member("differences", self.difference.entries)
        json.member("before", self.before)
        json.member("after", self.after)
        if self.revision != .zero { json.member("revision", self.revision.rawValue) }
        json.endObject()
    }
}
