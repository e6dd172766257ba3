/// The checks that a definition and a patch share.
extension Flag {
    static func checkName(_ name: String) throws(FlagsError) {
        try TextRules.checkText(name, .flagName, bytesMax: FlagsLimits.nameBytesMax)
    }

    static func checkDescription(_ description: String) throws(FlagsError) {
        try TextRules.checkText(
            description,
            .theDescription,
            bytesMax: FlagsLimits.descriptionBytesMax,
            allowsLines: true
        )
    }

    static func checkWindow(start: Timestamp?, end: Timestamp?) throws(FlagsError) {
        for (moment, isStart) in [(start, true), (end, false)] {
            guard let moment else { continue }
            guard moment >= FlagsLimits.timestampMin, moment <= FlagsLimits.timestampMax else {
                throw FlagsError(.invalidWindow, isStart ? .startOutOfRange : .endOutOfRange)
            }
        }
        guard let start, let end, end <= start else { return }
        throw FlagsError(.invalidWindow, .endBeforeStart(end.rfc3339, start.rfc3339))
    }

    static func checkAudience(
        _ entries: [String],
        _ what: @autoclosure () -> Phrase
    ) throws(FlagsError) {
        try TextRules.checkCount(entries.count, what(), max: FlagsLimits.audienceEntriesMax)
        try TextRules.checkEntries(entries, what(), bytesMax: FlagsLimits.audienceEntryBytesMax)
    }

    static func checkVariations(_ variations: [Variation]) throws(FlagsError) {
        guard let first = variations.first else {
            throw FlagsError(.invalidVariations, .noVariations)
        }
        try TextRules.checkCount(variations.count, .variations, max: FlagsLimits.variationsMax)
        let kind = first.value.kind
        for index in variations.indices {
            try Self.checkVariationName(variations[index].name)
            for earlier in 0..<index where variations[earlier].name == variations[index].name {
                let name = TextRules.quoted(variations[index].name)
                throw FlagsError(.invalidVariations, .duplicateVariation(name))
            }
            try variations[index].value.checkAsVariation(named: variations[index].name)
            guard variations[index].value.kind == kind else {
                let other = variations[index]
                throw FlagsError(
                    .invalidVariations,
                    .mixedVariations(
                        TextRules.abridged(first.name),
                        first.value.kind?.rawValue ?? "null",
                        TextRules.abridged(other.name),
                        other.value.kind?.rawValue ?? "null"
                    )
                )
            }
        }
    }

    static func checkVariationName(_ name: String) throws(FlagsError) {
        guard !name.isEmpty else {
            throw FlagsError(.invalidVariations, .unnamedVariation)
        }
        try TextRules.checkText(name, .variationName, bytesMax: FlagsLimits.variationNameBytesMax)
    }

    static func checkServed(
        on: String,
        off: String,
        of variations: [Variation]
    ) throws(FlagsError) {
        try FlagsError.checking("on_variation") { () throws(FlagsError) in
            try Self.checkHas(on, variations) { .toServeWhenOn }
        }
        try FlagsError.checking("off_variation") { () throws(FlagsError) in
            try Self.checkHas(off, variations) { .toServeWhenOff }
        }
    }

    /// Requires a variation named `name`; what it is for is put into words only for an error.
    static func checkHas(
        _ name: String,
        _ variations: [Variation],
        _ purpose: () -> Phrase
    ) throws(FlagsError) {
        for index in variations.indices where variations[index].name == name { return }
        let names = variations.map(\.name).joined(separator: ", ")
        throw FlagsError(
            .invalidVariations,
            .noVariation(TextRules.abridged(name), purpose(), names)
        )
    }
}

extension Value {
    /// Requires a value that a variation can have: of a kind, finite, bounded, its objects in
    /// order.
    func checkAsVariation(named name: String) throws(FlagsError) {
        guard self.kind != nil else {
            throw FlagsError(.invalidValue, .isNull(Self.naming(name)))
        }
        try self.check(bytesMax: FlagsLimits.valueBytesMax) { Self.naming(name) }
    }

    /// Requires a value that is bounded and finite, its objects in order.
    ///
    /// What it is is put into words only for an error: most values are as they should be.
    func check(bytesMax: Int, _ what: () -> Phrase) throws(FlagsError) {
        guard self.nests(atMost: FlagsLimits.valueDepthMax) else {
            throw FlagsError(.limitExceeded, .nestsTooDeep(what(), FlagsLimits.valueDepthMax))
        }
        guard self.sizeInBytes <= bytesMax else {
            throw FlagsError(.limitExceeded, .tooManyBytes(what(), self.sizeInBytes, bytesMax))
        }
        guard self.isWellFormed else {
            throw FlagsError(.invalidValue, .malformedValue(what()))
        }
    }

    private static func naming(_ variation: String) -> Phrase {
        .variationValue(TextRules.abridged(variation))
    }

    private var isWellFormed: Bool {
        switch self {
        case .null, .bool, .string:
            return true
        case .number(let number):
            return number.isFinite
        case .array(let elements):
            return elements.allSatisfy(\.isWellFormed)
        case .object(let fields):
            for index in fields.indices.dropFirst()
            where fields[index - 1].name >= fields[index].name {
                return false
            }
            return fields.allSatisfy(\.value.isWellFormed)
        }
    }
}
