extension Flag {
    /// Whether the flag is on for those who get a variation: it is the on variation, or differs from the off value.
    package func isOn(_ name: String) -> Bool {
        guard name != self.offVariation, let value = self.variation(named: name)?.value else {
            return false
        }
        return name == self.onVariation || value != self.variation(named: self.offVariation)?.value
    }

    /// The share of a rule's users for whom the flag is on.
    package func share(of serve: Serve) -> RolloutPercentage {
        switch serve {
        case .variation(let name): return self.isOn(name) ? .all : .none
        case .split(let split):
            let parts = split.weights.filter { self.isOn($0.variation) }
            return RolloutPercentage(thousandths: parts.reduce(0) { $0 + $1.weight }) ?? .all
        }
    }
}

extension Audience {
    /// The attributes of a context, each with its list.
    package static var fields: [(attribute: String, list: WritableKeyPath<Audience, [String]>)] {
        [("plan", \.plans), ("role", \.roles), ("company", \.companies), ("region", \.regions)]
    }

    /// The condition that its users meet.
    package var clauses: [Clause] {
        Self.fields.filter { !self[keyPath: $0.list].isEmpty }.map {
            Clause(attribute: $0.attribute, .isIn, self[keyPath: $0.list].map(Value.string))
        }
    }
}

extension Clause {
    /// Those of its values that are strings.
    package var texts: [String] {
        self.values.compactMap { value in
            if case .string(let text) = value { text } else { nil }
        }
    }
}
