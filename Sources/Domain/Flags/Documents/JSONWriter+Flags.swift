extension JSONWriter {
    /// Writes variations as an array of `name` and `value`.
    public mutating func variations(_ variations: [Variation]) {
        self.beginArray()
        for index in variations.indices {
            self.raw(#"{"name":"#, isElement: true)
            self.string(variations[index].name)
            self.raw(#","value":"#, isElement: false)
            self.value(variations[index].value)
            self.endObject()
        }
        self.endArray()
    }

    /// Writes a flag as an object with its fields in document order.
    ///
    /// Fields added after the first release are omitted when empty, so that existing hashes stay
    /// the same. So is the evaluation level 1.
    public mutating func flag(_ flag: Flag) { self.flag(flag, withPrograms: false) }

    /// Writes a flag, for SDKs with the programs of its regular expressions.
    package mutating func flag(_ flag: Flag, withPrograms: Bool) {
        self.beginObject()
        for field in Flag.Field.inOrder {
            if withPrograms, field == .rules, flag.targeting.rules.hasPatterns {
                self.member("rules", flag.value(of: .rules).rulesWithPrograms)
            } else {
                flag.write(field, to: &self, isSparse: Flag.Field.later.contains(field))
            }
        }
        let level = flag.level
        if level > EvaluationLevel.first { self.member("level", level) }
        self.endObject()
    }

    /// Writes an object with the given fields, omitting null and empty ones if `isSparse` is true.
    public mutating func members<Item: Fielded>(
        _ fields: [Item.Field],
        of item: Item,
        isSparse: Bool = false
    ) {
        self.beginObject()
        for field in fields { item.write(field, to: &self, isSparse: isSparse) }
        self.endObject()
    }

    package mutating func member(
        _ name: StaticString,
        _ variations: [Variation],
        _ isSparse: Bool = false
    ) {
        if isSparse, variations.isEmpty { return }
        self.plainName(name)
        self.variations(variations)
    }

    package mutating func member(_ name: StaticString, _ phase: ExperimentPhase?, _ isSparse: Bool)
    {
        self.member(name, phase?.document ?? .null, isSparse)
    }

    package mutating func member(_ name: StaticString, _ hashing: Hashing, _ isSparse: Bool) {
        self.member(name, hashing.isEmpty ? Value.null : hashing.document, isSparse)
    }

    /// Writes flags with all their fields.
    package mutating func member(_ name: StaticString, _ flags: [Flag]) {
        self.members(name, flags) { flag, json in json.flag(flag) }
    }
}
