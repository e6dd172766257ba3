internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The dry run of a change of the cluster's members.
struct ClusterTrial: JSONAnswer {
    let command: ClusterAction
    /// Whether the command would change anything.
    let isNew: Bool

    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("dry_run", true)
        self.command.writeMembers(to: &json)
        json.member("changes", self.isNew)
        json.endObject()
    }
}

/// The correction of a replicated time that was `ahead` milliseconds ahead.
struct TimeCorrection: JSONAnswer {
    let ahead: Int64
    /// `nil` for a dry run.
    let revision: Revision?

    func write(to json: inout JSONWriter) {
        json.beginObject()
        if self.revision == nil { json.member("dry_run", true) }
        json.member("action", "correct-time")
        json.member("ahead_ms", self.ahead)
        if let revision {
            json.member("revision", revision.rawValue)
        } else {
            json.member("changes", self.ahead > 0)
        }
        json.endObject()
    }
}

/// The digests of all nodes.
struct VerificationAnswer: JSONAnswer {
    let verification: ClusterVerification

    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("revision", self.verification.revision.rawValue)
        json.member("intact", self.verification.isIntact)
        json.members("nodes", self.verification.rows) { row, json in
            json.beginObject()
            json.member("id", row.node.id)
            json.member("name", row.node.name)
            json.member("region", row.node.region)
            json.member("digest", row.hash.map(StateHashResponse.digits))
            json.member("verdict", self.verdict(row))
            json.member("error", row.failure?.message)
            json.endObject()
        }
        json.endObject()
    }

    /// How the records of a node compare with those of the others.
    func verdict(_ row: ClusterVerification.Row) -> String {
        guard let hash = row.hash else { return "no answer" }
        return hash == self.verification.common ? "same" : "different"
    }
}
