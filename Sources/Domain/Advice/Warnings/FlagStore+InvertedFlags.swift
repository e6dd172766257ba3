internal import FlagStore
package import Flags

extension FlagStore {
    /// Warns if a command sets, or relies on, an off variation that looks like the feature.
    func inversionWarnings(about command: Command) -> [Phrase] {
        var flag: FlagDefinition?
        switch command {
        case .createFlag(_, let given), .restoreFlag(_, _, let given, _): flag = given.completed()
        case .updateFlag(let environment, let key, let patch):
            guard patch.offVariation != nil || patch.variations?.first?.value.kind == .bool,
                var patched = self.flag(environment, key)?.flag.definition
            else { break }
            patch.fill(&patched)
            flag = patched
        case .startRelease(let environment, let key, _),
            .emergencyRollback(let environment, let key):
            flag = self.flag(environment, key)?.flag.definition
        default: break
        }
        return flag?.inversionWarning.map { [$0] } ?? []
    }
}

extension FlagDefinition {
    /// The warning that the off variation is `true`, is named `on`, or is not the one named `off` or `control`.
    package var inversionWarning: Phrase? {
        guard let off = self.variations.first(where: { $0.name == self.offVariation }) else {
            return nil
        }
        let expected =
            off.value.kind == .bool
            ? self.variations.first { $0.value == false } : self.variationNamedOff
        guard off.value == true || expected.map({ $0.value != off.value }) == true else {
            return off.name == "on" ? .offVariationNamedOn(self.key, off.value.excerpt) : nil
        }
        let remedy = expected.map { Phrase.swapVariations(self.key, off.name, $0.name) }
        return .flagInverted(self.key, off.name, remedy ?? .addFalseVariation, off.value.excerpt)
    }
}
