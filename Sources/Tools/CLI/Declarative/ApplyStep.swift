internal import Flags

/// The changes that apply a file to one object, in one or more writes.
struct ApplyStep: Sendable {
    enum Action: String, Sendable {
        case create
        case update
        case archive
        case remove
    }

    let action: Action
    /// What it is and how it differs.
    let difference: Difference
    /// The organization.
    let organization: String
    /// The environment; `nil` for objects of the whole organization.
    let environment: EnvironmentID?
    /// The revision of the object when it was compared; zero if it does not exist.
    let basis: Revision
    let commands: [Command]
    /// The commands that the cluster can check without making the earlier ones.
    let judgedAlone: [Command]
    /// The full names of the objects that must exist before.
    let needs: [String]
    /// The full names of the objects that it refers to before the change.
    var referred: [String] = []
    /// Names that only one object can have, such as the host of an organization.
    var claims: [String] = []
    /// The flag after a step that creates or updates one.
    var definition: FlagDefinition?
    /// Whether a new flag's `clientSide` holds, and not the default of its environment.
    var choosesClientSide = true

    init(
        _ action: Action,
        _ difference: Difference,
        of organization: String,
        in environment: EnvironmentID? = nil,
        basis: Revision,
        _ commands: [Command],
        judgedAlone: [Command]? = nil,
        needs: [String]
    ) {
        self.action = action
        self.difference = difference
        self.organization = organization
        self.environment = environment
        self.basis = basis
        self.commands = commands
        self.judgedAlone = judgedAlone ?? Array(commands.prefix(1))
        self.needs = needs
    }

    /// The full name, such as `flag acme/production/new_search`.
    var fullName: String {
        let (kind, subject) = (self.difference.kind, self.difference.subject)
        if let environment { return "\(kind) \(environment)/\(subject)" }
        let isPlace = kind == "organization" || kind == "environment"
        return isPlace ? "\(kind) \(subject)" : "\(kind) \(self.organization)/\(subject)"
    }

    /// Whether it takes the object from its users.
    var isRemoval: Bool { self.action == .archive || self.action == .remove }

    /// What it does, as in `cannot update flag new_search`.
    var name: String {
        Texts.cannot(self.action.rawValue, "\(self.difference.kind) \(self.difference.subject)")
    }

    /// The step's writes as changes of one object.
    func mutation(_ command: Command) -> Mutation {
        let (kind, subject) = (self.difference.kind, self.difference.subject)
        if let environment {
            return Mutation(self.action.rawValue, kind, subject, in: environment, command)
        }
        var mutation = Mutation(
            self.action.rawValue,
            kind,
            subject,
            of: self.organization,
            command
        )
        if case .putEnvironment(let environment) = command {
            mutation.recordedName = environment.id.environment
        }
        return mutation
    }
}
