package import Flags

extension AuditRow: JSONAnswer {
    /// Everything that the row's hash contains, and its change set.
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("id", self.id)
        json.member("revision", self.revision.rawValue)
        json.member("organization", self.organization)
        json.member("environment", self.environment)
        json.member("kind", self.kind)
        json.member("subject", self.subject)
        // The hash contains milliseconds, and RFC 3339 cannot represent every value.
        json.member("time_ms", self.time.milliseconds)
        let actor = Principal(self.actor)
        json.member("actor", actor.actor)
        if !actor.token.isEmpty { json.member("token", actor.token) }
        json.member("action", self.action)
        json.member("reason", self.reason)
        json.member("before", self.before)
        json.member("after", self.after)
        json.member("previous_hash", self.previousHash)
        json.member("hash", self.hash)
        if self.isErased { json.member("erased", true) }
        if self.changeSet != .zero { json.member("change_set", self.changeSet.rawValue) }
        json.endObject()
    }
}

extension AuditRow {
    /// The row as a line of an export, which has only what is recorded.
    package var exportLine: String {
        var row = self
        row.changeSet = .zero
        return row.json + "\n"
    }

    /// The change set that the row applies, schedules or ends; `nil` for a row of another kind.
    package var recordedSet: ChangeSet? {
        guard self.kind == ChangeSet.kind else { return nil }
        return try? ChangeSet(document: JSONReader.value(self.after))
    }

    /// Whether it is one of the rows that the row of an applied change set stands for.
    package var isPartOfSet: Bool { self.changeSet != .zero && self.kind != ChangeSet.kind }
}

extension Difference {
    /// The difference that a row of history recorded.
    package init(_ row: AuditRow) throws {
        func document(_ text: String) throws -> Value {
            text.isEmpty ? .null : try JSONReader.value(text)
        }
        self.init(
            kind: row.kind,
            subject: row.subject,
            before: try document(row.before),
            after: try document(row.after)
        )
    }
}

/// The result of verifying the history of one organization.
package struct HistoryVerdict: Equatable, Sendable {
    /// Empty for the platform.
    package let organization: String
    package let rows: UInt64
    /// The ID of the first altered row; `nil` if there is none.
    package let firstBad: UInt64?
    /// The last row's hash, in hexadecimal.
    package let head: String
    /// The node that verified its records; `nil` for a file.
    package let node: UInt64?
    /// Why the node did not verify its records; `nil` if it did.
    package var error: String?
    /// How many rows a name was erased from.
    package let erased: UInt64
    /// Whether the first bad row is itself intact, and rows before it are missing; only known of a file.
    package var isGap = false
    /// How many of `rows` were pruned.
    package var pruned: UInt64 = 0

    package init(
        organization: String,
        rows: UInt64,
        firstBad: UInt64?,
        head: String,
        node: UInt64?,
        erased: UInt64 = 0,
        error: String? = nil
    ) {
        self.erased = erased
        self.organization = organization
        self.rows = rows
        self.firstBad = firstBad
        self.head = head
        self.node = node
        self.error = error
    }

    /// The result of a node.
    package init(_ answer: VerifyHistoryResponse, of organization: String) {
        self.init(
            organization: organization,
            rows: answer.rows,
            firstBad: answer.firstBad == 0 ? nil : answer.firstBad,
            head: answer.head,
            node: answer.node,
            erased: answer.erased
        )
        self.pruned = answer.pruned
    }
}

extension HistoryVerdict: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("organization", self.organization)
        json.member("rows", self.rows)
        json.member("intact", self.firstBad == nil && self.error == nil)
        if self.erased > 0 { json.member("erased", self.erased) }
        if self.pruned > 0 { json.member("pruned", self.pruned) }
        json.member("first_bad", self.firstBad)
        json.member("head", self.head)
        json.member("node", self.node)
        json.member("error", self.error)
        json.endObject()
    }

    /// The document of several results.
    package static func list(_ verdicts: [HistoryVerdict]) -> NamedList<HistoryVerdict> {
        NamedList("histories", verdicts)
    }
}

extension VerifyHistoryRequest {
    package func document(of answer: VerifyHistoryResponse) -> NamedList<HistoryVerdict> {
        HistoryVerdict.list([HistoryVerdict(answer, of: self.organization)])
    }
}
