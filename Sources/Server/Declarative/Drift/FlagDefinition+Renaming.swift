internal import Flags

extension FlagDefinition {
    /// The flag whose lists serve the variations of a file, where that has renamed them.
    ///
    /// A variation that the file lacks becomes the one that replaces it as off or on, or else the new one with its value.
    func following(renamesIn file: FlagDefinition) -> FlagDefinition {
        let (old, new) = (Set(self.variations.map(\.name)), Set(file.variations.map(\.name)))
        let sides = [(self.offVariation, file.offVariation), (self.onVariation, file.onVariation)]
        var names: [String: String] = [:]
        for variation in self.variations where !new.contains(variation.name) {
            names[variation.name] =
                sides.first { $0.0 == variation.name && new.contains($0.1) }?.1
                ?? file.variations.first { !old.contains($0.name) && $0.value == variation.value }?
                .name
        }
        var flag = self
        if !names.isEmpty { flag.targeting.renameVariations { names[$0] ?? $0 } }
        return flag
    }
}

extension Targeting {
    fileprivate mutating func renameVariations(_ renamed: (String) -> String) {
        func rename<Item>(_ items: inout [Item], _ name: WritableKeyPath<Item, String>) {
            for index in items.indices {
                items[index][keyPath: name] = renamed(items[index][keyPath: name])
            }
        }
        rename(&self.overrides, \.variation)
        rename(&self.targets, \.variation)
        rename(&self.weights, \.variation)
        for (index, rule) in self.rules.enumerated() {
            switch rule.serve {
            case .variation(let name): self.rules[index].serve = .variation(renamed(name))
            case .split(var split):
                rename(&split.weights, \.variation)
                self.rules[index].serve = .split(split)
            }
        }
    }
}
