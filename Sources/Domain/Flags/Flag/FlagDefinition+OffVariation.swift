extension FlagDefinition {
    /// The variation named `off`, or else `control`, in any letter case.
    package var variationNamedOff: Variation? {
        self.variations.first { $0.name.lowercased() == "off" }
            ?? self.variations.first { $0.name.lowercased() == "control" }
    }

    /// Fills in an omitted off variation by its name, and then keeps the on variation apart from it.
    ///
    /// This happens before a write is logged: the state machine and SDKs choose by position.
    ///
    /// - Parameter present: the stored flag that this definition replaces, which keeps its choices.
    package mutating func chooseVariationsByName(keeping present: FlagDefinition? = nil) {
        guard let named = self.variationNamedOff?.name else { return }
        let names = self.variations.map(\.name)
        if self.offVariation.isEmpty, named != names.last {
            // Only an explicit choice makes one variation both on and off, unless it is so already.
            let kept = present.flatMap {
                $0.offVariation != self.onVariation || $0.onVariation == self.onVariation
                    ? $0.offVariation : nil
            }
            if let kept, names.contains(kept) {
                self.offVariation = kept
            } else if named != self.onVariation {
                self.offVariation = named
            }
        }
        guard self.onVariation.isEmpty, named == names.first else { return }
        if let present, present.offVariation == self.offVariation,
            names.contains(present.onVariation)
        {
            self.onVariation = present.onVariation
        } else if self.offVariation == named {
            self.onVariation =
                names.first { $0.lowercased() == "on" } ?? names.dropFirst().first ?? named
        }
    }
}
