package import Flags

/// A request that makes a change set.
package protocol ChangeSetMessage: JSONRequest where Answer == ChangeResponse {
    /// The organization that all changes belong to.
    var organization: String { get }
    var terms: ChangeTerms { get set }
    /// The format level that a node must know, because an earlier one would ignore a field and do something else.
    var format: UInt32 { get }
}

extension ChangeSetMessage {
    package var format: UInt32 { FormatLevel.first }

    /// Each change is checked by itself, so this only excludes those who can change nothing in the organization.
    package func question(own: Authority) -> AccessQuestion {
        let isForeign = !own.organization.isEmpty && own.organization != self.organization
        guard isForeign || !own.permits(.openSession) else {
            return AccessQuestion(.openSession, organization: self.organization)
        }
        // The refusal names the least permission that a change needs.
        return AccessQuestion(
            .prepare,
            organization: self.organization,
            environment: isForeign ? "" : own.environment
        )
    }

    /// A plan from an old state could leave out a change, or undo one.
    package var freshness: Freshness { Freshness(isLinearizable: true) }
}

extension ChangeRequest: ChangeSetMessage {}
extension SwitchFlagRequest: ChangeSetMessage {}
extension PromoteRequest: ChangeSetMessage {}
extension CloneFlagRequest: ChangeSetMessage {}
extension UndoRequest: ChangeSetMessage {}
extension ResubmitRequest: ChangeSetMessage {}
extension RetryReleaseRequest: ChangeSetMessage {}

extension EditSegmentRequest: ChangeSetMessage {
    /// An earlier node would add the IDs.
    package var format: UInt32 { self.excludes ? FormatLevel.fifth : FormatLevel.first }
}

extension ApplyRequest: ChangeSetMessage {
    /// Everybody who reads flags can compare them with a file.
    package func question(own: Authority) -> AccessQuestion {
        let organization = self.organization.or(own.organization)
        guard !self.comparesOnly else {
            return AccessQuestion(
                .readFlags,
                organization: organization,
                environment: own.environment
            )
        }
        return ChangeRequest(organization: organization, changes: [], terms: self.terms)
            .question(own: own)
    }

    package var freshness: Freshness {
        Freshness(isLinearizable: !self.comparesOnly || !self.differences.isEmpty)
    }

    /// An earlier node would ignore the source, and overwrite the drift.
    package var format: UInt32 { self.sourceName.isEmpty ? FormatLevel.first : FormatLevel.fourth }
}

extension ChangeSetsRequest {
    /// Without an environment it is about the caller's own.
    package func question(own: Authority) -> AccessQuestion {
        let environment = self.environment.or(own.environment)
        return AccessQuestion(
            .readReleases,
            organization: self.organization,
            environment: environment
        )
    }
}

extension InboxRequest {
    package func question(own: Authority) -> AccessQuestion {
        AccessQuestion(.readReleases, organization: self.organization, environment: own.environment)
    }
}

extension ChangeResponse {
    /// The `state` of a dry run.
    package static let planned = "planned"
    /// The `state` if nothing would change.
    package static let unchanged = "unchanged"

    /// The environments of the changes, such as `acme/production`.
    package var environments: [String] {
        let isAbridged = self.counts.reduce(0) { $0 + Int($1.count) } > self.changes.count
        let places =
            self.changes.map(\.environment) + (isAbridged ? self.rights.map(\.environment) : [])
        return Set(places).subtracting([""]).sorted()
    }
}

extension ClientMethod {
    /// Whether its request or its answer can be larger than a frame, so that clients call it through `transfer`.
    package var isTransferred: Bool {
        switch self {
        case .change, .promote, .cloneFlag, .undo, .compareEnvironments, .changeSets: true
        case .switchFlag, .editSegment, .resubmit, .retryRelease, .apply, .exportFile: true
        default: false
        }
    }
}

extension ChangeTerms {
    /// Asks for exactly the changes and the time of a plan.
    package mutating func confirm(_ plan: ChangeResponse) {
        self.digest = plan.digest
        // A duration would count from the answer.
        self.at = plan.at?.rfc3339 ?? self.at
    }
}

extension SwitchFlagRequest {
    /// Whether it is about certain users, and not about the flag as a whole.
    package var namesUsers: Bool {
        !self.condition.isEmpty
            || ![self.users, self.companies, self.plans, self.roles, self.regions].allSatisfy(
                \.isEmpty
            )
    }
}
