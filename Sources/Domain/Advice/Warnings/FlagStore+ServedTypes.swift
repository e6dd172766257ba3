internal import FlagStore
package import Flags

extension FlagStore {
    /// The warning that a command changes the type of a flag's values.
    func typeWarnings(about command: Command) -> [Phrase] {
        guard let (before, after) = self.typedFlag(of: command), let before else { return [] }
        return after.typeWarning(since: before).map { [$0] } ?? []
    }

    /// The command whose author wrote floats, with the number type that makes clients receive them.
    ///
    /// `nil` if nothing needs to be declared, or if clients receive integers now and would reject floats.
    package func declaringFloats(_ command: Command) -> Command? {
        guard self.cluster.format >= FormatLevel.events,
            let (before, after) = self.typedFlag(of: command), after.lostFloatsWarning != nil,
            before?.servedType != .integer
        else { return nil }
        switch command {
        case .createFlag(let environment, var flag):
            flag.numberType = ServedType.float.rawValue
            return .createFlag(environment, flag)
        case .updateFlag(let environment, let key, var patch) where patch.numberType == nil:
            patch.numberType = ServedType.float.rawValue
            return .updateFlag(environment, key, patch)
        default: return nil
        }
    }

    /// The warning that clients receive integers after a command whose author wrote floats.
    package func lostFloatsWarning(about command: Command) -> Phrase? {
        self.typedFlag(of: command)?.after.lostFloatsWarning
    }

    /// The flag before and after a command that can change the type of its values.
    private func typedFlag(of command: Command) -> (before: FlagDefinition?, after: FlagDefinition)?
    {
        switch command {
        case .createFlag(_, let flag): return (nil, flag)
        case .restoreFlag(let environment, let key, let flag, _):
            return (self.flag(environment, key)?.flag.definition, flag)
        case .updateFlag(let environment, let key, let patch):
            guard !patch.fields.isDisjoint(with: FlagDefinition.typeFields),
                let before = self.flag(environment, key)?.flag.definition
            else { return nil }
            var after = before
            patch.fill(&after)
            return (before, after)
        default: return nil
        }
    }
}
