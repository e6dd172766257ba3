/// One change of a change set.
package struct ChangePart: Hashable, Sendable {
    package var command: Command
    /// The revision of the object that the author saw; it is checked when the set is submitted.
    package var basedOn: Revision?

    package init(_ command: Command, basedOn: Revision? = nil) {
        self.command = command
        self.basedOn = basedOn
    }

    /// The object that it changes.
    package var object: ChangedObject {
        let (environment, name) = (self.command.environment, self.command.summary.name)
        if case .putEnvironment(let environment) = self.command {
            return ChangedObject(.environment, environment.id.environment)
        }
        return ChangedObject(Self.kind(of: self.command) ?? .organization, name, in: environment)
    }

    /// The environment that it changes, or whose object it changes.
    package var place: EnvironmentID? {
        if case .putEnvironment(let environment) = self.command { return environment.id }
        return self.command.place
    }

    /// Whether a change set can contain the command.
    ///
    /// Access, emergencies and the steps of a running release are never postponed or bundled.
    package var isAllowed: Bool { Self.kind(of: self.command) != nil }

    private static func kind(of command: Command) -> ChangedObject.Kind? {
        switch command {
        case .putOrganization: .organization
        case .putEnvironment: .environment
        case .putPlan, .removePlan: .plan
        case .putCompany, .removeCompany: .company
        case .putSegment, .removeSegment: .segment
        case .createFlag, .updateFlag, .archiveFlag, .restoreFlag, .setOverride, .removeOverride,
            .startRelease:
            .flag
        case .tenancy(let command):
            switch command.kind {
            case .deleteFlag, .changeOverrides, .startExperiment, .stopExperiment,
                .changeGuardrails:
                .flag
            case .patchSegment: .segment
            default: nil
            }
        default: nil
        }
    }
}

/// The name of an object within its organization.
package struct ChangedObject: Hashable, Sendable {
    package enum Kind: String, Sendable {
        case organization, environment, plan, company, segment, flag
    }

    package let kind: Kind
    /// Its key or ID.
    package let subject: String
    /// The environment of a flag or a segment, without the organization.
    package let environment: String

    package init(_ kind: Kind, _ subject: String, in environment: String = "") {
        self.kind = kind
        self.subject = subject
        self.environment = environment
    }
}
