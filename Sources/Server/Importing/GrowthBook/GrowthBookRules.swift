internal import Flags

/// Reads the conditions and saved groups of GrowthBook.
struct GrowthBookRules {
    private static let numbers: [String: ClauseOperator] = [
        "$lt": .numberLess, "$lte": .numberLessOrEqual, "$gt": .numberGreater,
        "$gte": .numberGreaterOrEqual,
    ]
    private static let versions: [String: ClauseOperator] = [
        "$veq": .versionEqual, "$vlt": .versionLess, "$vlte": .versionLessOrEqual,
        "$vgt": .versionGreater, "$vgte": .versionGreaterOrEqual,
    ]
    private static let negations = [
        "$ne": "$eq", "$nin": "$in", "$nini": "$ini", "$vne": "$veq", "$notInGroup": "$inGroup",
        "$notRegex": "$regex", "$notRegexi": "$regexi",
    ]

    private let groups: [String: Part]
    private let known = SourceSegments()

    init(groups: [String: Part]) { self.groups = groups }

    static func attribute(_ path: [String], at part: Part) throws -> String {
        // GrowthBook can also read the length and the elements of a list.
        guard !path.contains(""), path[0] != Flag.targetingKeyName,
            !path.dropFirst().contains(where: { $0 == "length" || Int($0) != nil })
        else {
            throw part.obstacle(.attributeUnusable(TextRules.abridged(path.joined(separator: "."))))
        }
        return path.attribute
    }

    private static func attribute(_ field: String, at part: Part) throws -> String {
        try self.attribute(
            field.split(separator: ".", omittingEmptySubsequences: false).map(String.init),
            at: part
        )
    }

    func condition(_ part: Part?) throws -> Condition {
        guard let part else { return .always }
        guard let members = part.members else {
            throw part.obstacle(.memberOfOtherType("condition"))
        }
        return .all(
            try members.map { name, value in
                switch name {
                case "$and": return .all(try part.list(name).map(self.condition))
                case "$or", "$nor":
                    let all = try part.list(name).map(self.condition)
                    let any = all.isEmpty ? Condition.always : .any(all)
                    return name == "$or" ? any : .not(any)
                case "$not": return .not(try self.condition(value))
                case "$savedGroup":
                    return try self.group(
                        value.text("id"),
                        of: value["attributeKey"]?.string,
                        at: value
                    )
                case _ where name.hasPrefix("$"):
                    throw value.obstacle(.operatorUnknown(TextRules.abridged(name)))
                default: return try self.test(name, value)
                }
            }
        )
    }

    /// What an attribute must be: a value, or an object of operators.
    private func test(_ field: String, _ part: Part) throws -> Condition {
        guard let members = part.members, members.allSatisfy({ $0.name.hasPrefix("$") }) else {
            return try self.compare(field, "$eq", part)
        }
        return .all(try members.map { try self.compare(field, $0.name, $0.part) })
    }

    private func compare(_ field: String, _ name: String, _ part: Part) throws -> Condition {
        if let positive = Self.negations[name] {
            return .not(try self.compare(field, positive, part))
        }
        let attribute = try Self.attribute(field, at: part)
        let unusable = part.obstacle(.comparisonUnusable(TextRules.abridged(name)))
        func equals(_ parts: [Part]?, ignoresCase: Bool = false) throws -> Condition {
            guard let values = parts?.compactMap(\.scalar), values.count == parts?.count else {
                throw unusable
            }
            let listed = Condition.compare(
                attribute,
                .isIn,
                values.filter { $0 != .null },
                ignoresCase: ignoresCase
            )
            return values.contains(.null) ? .any([listed, .not(.exists(attribute))]) : listed
        }
        switch name {
        case "$eq": return try equals([part])
        case "$in", "$ini": return try equals(part.elements, ignoresCase: name == "$ini")
        case "$all", "$alli":
            guard let parts = part.elements, !parts.contains(where: { $0.scalar == .null }) else {
                throw unusable
            }
            return .all(
                try [.exists(attribute)]
                    + parts.map { try equals([$0], ignoresCase: name == "$alli") }
            )
        case "$elemMatch":
            guard let only = part.members?.first, part.members?.count == 1,
                Self.negations[only.name] == nil,
                !["$all", "$alli", "$elemMatch", "$exists", "$not"].contains(only.name)
            else { throw unusable }
            let condition = try self.compare(field, only.name, only.part)
            switch condition {
            case .clause: return condition
            case .except(.clause, _) where only.part.number != nil: return condition
            default: throw unusable
            }
        case "$exists":
            guard case .bool(let exists)? = part.scalar else { throw unusable }
            return exists ? .exists(attribute) : .not(.exists(attribute))
        case "$not": return .not(try self.test(field, part))
        case "$inGroup": return try self.group(part.string ?? "", of: field, at: part)
        case "$regex", "$regexi":
            guard let pattern = part.string else { throw unusable }
            return try .matches(attribute, [pattern], ignoresCase: name == "$regexi", at: part)
        default:
            guard Self.numbers[name] ?? Self.versions[name] != nil else {
                throw part.obstacle(.operatorUnknown(TextRules.abridged(name)))
            }
            guard let condition = Self.order(attribute, name, part) else { throw unusable }
            return condition
        }
    }

    private static func order(_ attribute: String, _ name: String, _ part: Part) -> Condition? {
        if let comparison = self.numbers[name], let number = part.number {
            return .except(
                .compare(attribute, comparison, [.number(number)]),
                .exceptConvertedNumber(attribute)
            )
        }
        guard let text = part.string else { return nil }
        if let comparison = self.versions[name] {
            // For GrowthBook, 1.2 is below 1.2.0.
            let dots = text.count { $0 == "." }
            let version = dots < 2 ? text + String(repeating: ".0", count: 2 - dots) + "-0" : text
            return .except(
                .compare(attribute, comparison, [.string(version)], isLenient: true),
                .exceptOtherVersion(attribute)
            )
        }
        // GrowthBook compares dates as texts.
        guard Timestamp.parse(text) != nil else { return nil }
        let strict = Condition.compare(
            attribute,
            name.hasPrefix("$lt") ? .before : .after,
            [.string(text)]
        )
        return .except(
            name.hasSuffix("e")
                ? .any([strict, .compare(attribute, .isIn, [.string(text)])]) : strict,
            .exceptOtherTime(attribute, text)
        )
    }

    /// A saved group; a list becomes one segment for each attribute that it is used with.
    private func group(_ id: String, of field: String?, at place: Part) throws -> Condition {
        guard let group = self.groups[id] else {
            throw place.obstacle(.segmentNotInFiles(TextRules.abridged(id)))
        }
        // The REST API gives a list an empty condition.
        let condition = group["condition"].flatMap { $0.string == "" ? nil : $0 }
        let field = condition == nil ? field ?? group["attributeKey"]?.string : nil
        let key = (field.map { "\(id)-\($0)" } ?? id).asKey
        return try self.known.condition(key, at: place) {
            var definition = SegmentDefinition(key: key)
            definition.name = try group.text("name", default: "").fitted(
                to: FlagsLimits.nameBytesMax
            )
            if let condition {
                return SourceSegment(definition, try self.condition(condition.unwrapped()))
            }
            guard let field, let values = group.elements == nil ? group["values"] : group else {
                throw group.obstacle(.bigSegment(TextRules.abridged(id)))
            }
            guard group["id"] != nil else {
                return SourceSegment(definition, try self.compare(field, "$in", values))
            }
            // The REST API also has numbers as strings.
            let texts = try group.texts("values").map(Value.string)
            return SourceSegment(
                definition,
                .compare(try Self.attribute(field, at: place), .isIn, texts, isLenient: true)
            )
        }
    }
}
