internal import FlagStore
package import Flags

extension FlagStore {
    /// The warning that a command changes the type of a flag's values.
    func typeWarnings(about command: Command) -> [Phrase] {
        guard let (before, after) = self.typedFlag(of: command), let before else { return [] }
        return after.typeWarnings(since: before)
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

extension FlagDefinition {
    /// The warning that the values get another type, with a hint if they are YAML's old words for Booleans.
    package func typeWarnings(since before: FlagDefinition) -> [Phrase] {
        guard let warning = self.typeWarning(since: before) else { return [] }
        let words = self.variations.compactMap { variation -> String? in
            guard case .string(let text) = variation.value else { return nil }
            return ["yes", "no", "on", "off"].contains(text.lowercased()) ? text : nil
        }
        guard before.servedType == .boolean, !words.isEmpty else { return [warning] }
        return [
            words.count == 1
                ? .wordIsString(warning, words[0]) : .wordsAreStrings(warning, words[0], words[1])
        ]
    }
}
