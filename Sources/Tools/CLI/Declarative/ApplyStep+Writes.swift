internal import BanderaClientProtocol
internal import Declarative
internal import Flags

extension ApplyStep {
    /// A step that a node has planned, without its commands.
    init(_ change: ObjectChange, of organization: String) {
        self.init(
            Action(rawValue: change.action) ?? .update,
            change.difference,
            of: organization,
            in: try? EnvironmentID(parsing: change.environment),
            basis: .zero,
            [],
            needs: []
        )
    }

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
