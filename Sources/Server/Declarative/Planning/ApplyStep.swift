package import BanderaClientProtocol
package import Flags

/// The changes that apply a file to one object, in one or more writes.
package struct ApplyStep: Sendable {
    package enum Action: String, Sendable {
        case create
        case update
        case archive
        case remove
    }

    package let action: Action
    /// What it is and how it differs.
    package let difference: Difference
    /// The organization.
    package let organization: String
    /// The environment; `nil` for objects of the whole organization.
    package let environment: EnvironmentID?
    /// The revision of the object when it was compared; zero if it does not exist.
    package let basis: Revision
    package private(set) var commands: [Command]
    /// The commands that the cluster can check without making the earlier ones.
    package let checkedAlone: [Command]
    /// The full names of the objects that must exist before.
    let needs: [String]
    /// The full names of the objects that it refers to before the change.
    var referred: [String] = []
    /// Names that only one object can have, such as the host of an organization.
    package var claims: [String] = []
    /// The flag after a step that creates or updates one.
    package var definition: FlagDefinition?
    /// The fields of that flag that the file leaves to others.
    package var ignored: FieldSet<Flag.Field> = []
    /// The same for a segment.
    package var segment: SegmentDefinition?
    /// Whether a new flag's `clientSide` holds, and not the default of its environment.
    package var choosesClientSide = true
    /// The steps that store a segment in parts.
    private var parts: [ApplyStep] = []

    package init(
        _ action: Action,
        _ difference: Difference,
        of organization: String,
        in environment: EnvironmentID? = nil,
        basis: Revision,
        _ commands: [Command],
        checkedAlone: [Command]? = nil,
        needs: [String]
    ) {
        self.action = action
        self.difference = difference
        self.organization = organization
        self.environment = environment
        self.basis = basis
        self.commands = commands
        self.checkedAlone = checkedAlone ?? Array(commands.prefix(1))
        self.needs = needs
    }

    /// The step as the cluster makes it: itself, or one for each stored object of a segment with parts.
    package var stored: [ApplyStep] { self.parts.isEmpty ? [self] : self.parts }

    mutating func divide(into parts: [ApplyStep]) {
        (self.parts, self.commands) = (parts, parts.flatMap(\.commands))
    }

    /// The full name, such as `flag acme/production/new_search`.
    package var fullName: String {
        let (kind, subject) = (self.difference.kind, self.difference.subject)
        if let environment { return "\(kind) \(environment)/\(subject)" }
        let isPlace = kind == "organization" || kind == "environment"
        return isPlace ? "\(kind) \(subject)" : "\(kind) \(self.organization)/\(subject)"
    }

    /// Whether it takes the object from its users.
    package var isRemoval: Bool { self.action == .archive || self.action == .remove }

    /// Whether it takes a flag out of the archive.
    var isRestoration: Bool { self.difference.before[Flag.Field.archived.rawValue] == true }

    /// The step as a change of one object.
    package var change: ObjectChange {
        ObjectChange(
            action: self.action.rawValue,
            kind: self.difference.kind,
            environment: self.environment?.description ?? "",
            subject: self.difference.subject,
            before: self.difference.before,
            after: self.difference.after
        )
    }

    /// The step in a change set.
    package var writes: [WriteRequest] {
        self.stored.flatMap { step in
            step.commands.map {
                WriteRequest(
                    command: $0,
                    basedOn: step.basis,
                    choosesClientSide: step.choosesClientSide
                )
            }
        }
    }
}
