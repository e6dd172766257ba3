package import Flags

/// A request that changes a resource, and is answered like a write.
package protocol ResourceWrite: MethodRequest {}

/// A change that was made, or what a dry run would change.
package struct WriteAnswer: JSONAnswer {
    /// In the infinitive, such as `create`.
    package var action: String
    /// `flag` or an `ObjectHistoryRow.Kind`.
    package let kind: String
    /// Its key or id.
    package let name: String
    /// The environment; `nil` for objects of the whole organization.
    package let environment: EnvironmentID?
    /// The environments that an object of the organization concerns; only texts name them.
    package var places: [String] = []
    /// That of the change; for a dry run, the one that it was checked at.
    package let revision: Revision
    /// What would change; `nil` if it was no dry run.
    package let differences: [Difference]?
    /// Whether the change waits for approvals: the revision is the proposal's ID.
    package let isProposal: Bool
    package let effects: [UserEffect]
    package var warnings: [String] = []
    /// The requirements that a dry run has found.
    private var rights: [RequiredRight] = []
    package private(set) var approvals: UInt32 = 0

    package init(
        _ command: Command,
        isDryRun: Bool,
        isProposal: Bool = false,
        _ response: WriteResponse
    ) {
        self.isProposal = isProposal
        (self.action, self.kind, self.name) = command.summary
        self.environment = command.place
        self.revision = response.revision
        self.effects = response.effects
        self.warnings = response.warnings
        self.rights = response.rights
        self.approvals = response.approvals
        self.differences = isDryRun ? response.differences : nil
    }

    /// The answer to a change of a resource.
    init(
        _ action: String,
        _ kind: String,
        _ name: String,
        isDryRun: Bool,
        _ response: WriteResponse
    ) {
        (self.action, self.kind, self.name) = (action, kind, name)
        self.environment = nil
        self.revision = response.revision
        self.differences = isDryRun ? response.differences : nil
        self.isProposal = false
        self.effects = []
    }

    package func write(to json: inout JSONWriter) {
        json.beginObject()
        self.writeContents(to: &json)
        json.endObject()
    }

    /// Writes the members of a change that was made, or of what a dry run would change.
    package func writeContents(to json: inout JSONWriter) {
        if let differences = self.differences {
            json.member("dry_run", true)
            json.member("revision", self.revision.rawValue)
            json.member("changes", differences)
            self.effects.writeMember(to: &json)
            if !self.rights.isEmpty { json.member("rights", self.rights) }
            if self.approvals > 0 { json.member("approvals", self.approvals) }
        } else {
            self.writeMembers(to: &json)
        }
        if !self.warnings.isEmpty { json.member("warnings", self.warnings) }
    }

    /// Writes the members of a change that was made.
    package func writeMembers(to json: inout JSONWriter) {
        json.member("action", self.action)
        json.member("kind", self.kind)
        if let environment = self.environment {
            json.member("environment", environment.description)
        }
        json.member(self.kind == "flag" ? "key" : "id", self.name)
        json.member("revision", self.revision.rawValue)
        if self.isProposal { json.member("proposal", self.revision.rawValue) }
        self.effects.writeMember(to: &json)
    }
}

extension [UserEffect] {
    /// Writes the member `effects`, if there are any.
    package func writeMember(to json: inout JSONWriter) {
        if !self.isEmpty { json.member("effects", self.document) }
    }

    package var document: Value {
        .array(
            self.map {
                .document([
                    "kind": .string($0.kind), "flag": .text($0.flag),
                    "message": .string($0.message),
                ])
            }
        )
    }
}

extension WriteRequest {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer(
            self.command,
            isDryRun: self.isDryRun,
            isProposal: self.isProposal,
            answer
        )
    }
}

extension WriteResponse {
    /// What a dry run would change.
    package var differences: [Difference] {
        self.previews.map { preview in
            Difference(
                kind: preview.kind,
                subject: preview.subject,
                before: preview.before,
                after: preview.after
            )
        }
    }
}
