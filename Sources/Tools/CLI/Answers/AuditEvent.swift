internal import BanderaClientProtocol
internal import Flags

/// An event of the audit log: a change, or calls of one actor that were counted together.
enum AuditEvent: Equatable, Sendable {
    /// What an event is.
    enum Kind: String, CaseIterable, Sendable {
        case change
        case denied
        case read
    }

    case change(AuditRow)
    /// Calls about objects of an organization.
    case calls(HourlyCalls, organization: String)

    var kind: Kind {
        switch self {
        case .change: .change
        case .calls(let calls, _): calls.isDenied ? .denied : .read
        }
    }

    /// When it happened; the last time, for several calls.
    var time: Timestamp {
        switch self {
        case .change(let row): row.time
        case .calls(let calls, _): calls.last
        }
    }

    /// Who did it, and the token that a member used.
    var actor: Principal {
        switch self {
        case .change(let row): Principal(row.actor)
        case .calls(let calls, _): Principal(calls.actor)
        }
    }
}

extension AuditEvent: JSONAnswer {
    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("time", self.time.rfc3339)
        json.member("type", self.kind.rawValue)
        json.member("actor", self.actor.actor)
        if !self.actor.token.isEmpty { json.member("token", self.actor.token) }
        switch self {
        case .change(let row):
            json.member("action", row.action)
            json.member("organization", row.organization)
            json.member("environment", row.environment)
            json.member("kind", row.kind)
            json.member("subject", row.subject)
            json.member("reason", row.reason)
            json.member("revision", row.revision.rawValue)
            if row.changeSet != .zero { json.member("change_set", row.changeSet.rawValue) }
            json.member("before", AuditRendering.value(row.before))
            json.member("after", AuditRendering.value(row.after))
        case .calls(let calls, let organization):
            json.member("action", calls.method)
            json.member("organization", organization)
            json.member("count", calls.count)
            json.member("hour", calls.start.rfc3339)
        }
        json.endObject()
    }
}
