package import Flags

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
    /// That of the change; for a dry run, the one that it was checked at.
    package let revision: Revision
    /// What would change; `nil` if it was no dry run.
    package let differences: [Difference]?
    /// Whether the change waits for approvals: the revision is the proposal's ID.
    package let isProposal: Bool

    package init(
        _ command: Command,
        isDryRun: Bool,
        isProposal: Bool = false,
        _ response: WriteResponse
    ) {
        self.isProposal = isProposal
        (self.action, self.kind, self.name) = command.change
        self.environment = command.place
        self.revision = response.revision
        self.differences = isDryRun ? response.differences : nil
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
        } else {
            self.writeMembers(to: &json)
        }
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

extension Command {
    /// What it does, to what kind of object, and the object's key or id.
    fileprivate var change: (action: String, kind: String, name: String) {
        switch self {
        case .openSession: ("open", "session", "")
        case .putOrganization(let organization): ("put", "organization", organization.id)
        case .putEnvironment(let environment): ("put", "environment", environment.id.description)
        case .putPlan(let plan): ("put", "plan", plan.id)
        case .putCompany(let company): ("put", "company", company.id)
        case .removePlan(_, let id): ("remove", "plan", id)
        case .removeCompany(_, let id): ("remove", "company", id)
        case .putMember(let member): ("put", "member", member.name)
        case .removeMember(_, let name): ("remove", "member", name)
        case .createToken(let token): ("create", "token", token.id)
        case .revokeToken(_, let id): ("revoke", "token", id)
        case .createFlag(_, let definition): ("create", "flag", definition.key.rawValue)
        case .updateFlag(_, let key, _): ("update", "flag", key.rawValue)
        case .archiveFlag(_, let key): ("archive", "flag", key.rawValue)
        case .restoreFlag(_, let key, _, _): ("rollback", "flag", key.rawValue)
        case .setOverride(_, let key, _), .removeOverride(_, let key, _, _):
            ("override", "flag", key.rawValue)
        case .putSegment(_, let definition): ("put", "segment", definition.key)
        case .removeSegment(_, let key): ("remove", "segment", key)
        case .emergencyRollback(_, let key): ("emergency-rollback", "flag", key.rawValue)
        case .startRelease(_, let key, _): ("start", "release", key.rawValue)
        case .controlRelease(_, let key, let action, _):
            (action.rawValue, "release", key.rawValue)
        case .acknowledgeAlert(_, let id): ("acknowledge", "alert", id.description)
        case .tenancy(let command): command.change
        case .cluster(let command):
            if case .revokeCertificates(let certificates, _) = command.kind {
                ("revoke", "certificate", certificates.name)
            } else {
                ("change", "cluster", "")
            }
        // Written by nodes only.
        case .recordSchedule(_, let key, _, _), .advanceRelease(_, let key, _, _):
            ("advance", "flag", key.rawValue)
        case .recordUsage: ("record", "usage", "")
        }
    }
}

extension TenancyCommand {
    fileprivate var change: (action: String, kind: String, name: String) {
        switch self.kind {
        case .deleteFlag(_, let key): ("delete", "flag", key.rawValue)
        case .removeEnvironment(let id): ("remove", "environment", id.description)
        case .removeOrganization(let id): ("remove", "organization", id)
        case .pruneHistory(let id, _): ("prune", "history", id)
        case .pruneUsage(let id, _, _): ("prune", "usage", id)
        case .erasePerson(_, let name): ("erase", "member", name)
        case .startExperiment(_, let key, _): ("start", "experiment", key.rawValue)
        case .stopExperiment(_, let key, _): ("stop", "experiment", key.rawValue)
        case .steer(let command): ("steer", "experiment", command.flag.rawValue)
        case .putCodeScan(let scan): ("put", "scan", scan.repository)
        case .removeCodeScan(_, let repository): ("remove", "scan", repository)
        case .decideProposal(_, let id, let isApproved):
            (isApproved ? "approve" : "reject", "proposal", id.description)
        }
    }
}
