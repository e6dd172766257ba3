internal import FlagStore
internal import Flags

extension FlagStore {
    /// Warns if a command gives a Boolean flag an off variation that looks like the feature.
    func inversionWarnings(about command: Command) -> [Phrase] {
        switch command {
        case .createFlag(_, let flag), .restoreFlag(_, _, let flag, _):
            guard flag.invertedOffValue != nil, let complete = try? flag.validatedInAnyStatus()
            else { return [] }
            return complete.inversionWarnings
        case .updateFlag(let environment, let key, let patch):
            guard patch.offVariation != nil || patch.variations?.first?.value.kind == .bool,
                var flag = self.flag(environment, key)?.flag.definition
            else { return [] }
            patch.fill(&flag)
            return flag.inversionWarnings
        default: return []
        }
    }
}

extension FlagDefinition {
    /// The value of the off variation, if it is `true`, or `false` under the name `on`.
    var invertedOffValue: Bool? {
        // A new flag gets its defaults only when it is validated.
        guard !self.variations.isEmpty else { return self.offVariation == "on" ? true : nil }
        let off =
            self.offVariation.isEmpty
            ? self.variations.last : self.variations.first { $0.name == self.offVariation }
        guard let off, case .bool(let value) = off.value, value || off.name == "on" else {
            return nil
        }
        return value
    }

    fileprivate var inversionWarnings: [Phrase] {
        guard let value = self.invertedOffValue else { return [] }
        guard value else { return [.offVariationNamedOn(self.key)] }
        let remedy: Phrase =
            self.variations.first { $0.value == .bool(false) }.map {
                .swapVariations(self.key, self.offVariation, $0.name)
            } ?? .addFalseVariation
        return [.flagInverted(self.key, self.offVariation, remedy)]
    }
}
