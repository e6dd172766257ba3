extension FlagLabels {
    /// The fields: evaluation looks at none of them.
    static let fields: FieldSet<Flag.Field> = [.tags, .owner, .schema, .temporaryUntil]

    /// Checks those of the fields that are named, each by itself.
    func check(_ fields: FieldSet<Flag.Field>) throws(FlagsError) {
        if fields.contains(.tags) {
            try FlagsError.checking("tags") { () throws(FlagsError) in
                try TextRules.checkCount(self.tags.count, .tags, max: FlagsLimits.tagsMax)
                try TextRules.checkEntries(self.tags, .tags, bytesMax: FlagsLimits.tagBytesMax)
            }
        }
        if fields.contains(.owner) {
            try FlagsError.checking("owner") { () throws(FlagsError) in
                try TextRules.checkText(self.owner, .theOwner, bytesMax: FlagsLimits.ownerBytesMax)
            }
        }
        if fields.contains(.temporaryUntil) {
            try FlagsError.checking("temporary_until") { () throws(FlagsError) in
                try Flag.checkWindow(start: nil, end: self.temporaryUntil)
            }
        }
    }

    /// Requires a schema, or none, that the values of all variations conform to.
    static func check(schema: Value, _ variations: [Variation]) throws(FlagsError) {
        guard schema != .null else { return }
        let compiled = try JSONSchema(schema)
        // Of all variations together: a flag may have many, and each may be large.
        var steps = 0
        for variation in variations {
            guard variation.value.kind == .object else {
                throw FlagsError(.invalidSchema, .schemaNeedsObjects)
            }
            do {
                try compiled.check(variation.value, &steps)
            } catch {
                throw FlagsError(
                    error.code,
                    .violatesSchema(TextRules.abridged(variation.name), error.phrase)
                )
            }
        }
    }

    /// Sorted, each once.
    static func inOrder(_ tags: [String]) -> [String] {
        var sorted: [String] = []
        for tag in tags.sorted() where sorted.last != tag { sorted.append(tag) }
        return sorted
    }
}
