extension FlagPatch {
    /// Creates the smallest patch that turns `before` into `after`.
    ///
    /// `after` is validated and its defaults are filled in. If its salt or bucketing attribute is
    /// empty, the value from `before` is kept. A patch does not include overrides. See
    /// `Override.changes(from:to:)`.
    ///
    /// - Throws: `FlagsError` if `after` is invalid or changes an immutable field: the key, the
    ///   salt or the bucketing attribute.
    public init(from before: FlagDefinition, to after: FlagDefinition) throws(FlagsError) {
        let target = try Self.target(before, after)
        self.init()
        self.fields = target.changes(since: before)
        self.fields.subtract([.overrides])
        if target.targeting.hasGroups(following: self.fields) {
            self.fields = self.fields.union([.rules])
        }
        for field in self.fields.inOrder { self.values.take(field, from: target) }
    }

    /// Whether the patch sets no fields.
    public var isEmpty: Bool { self.fields.isEmpty }

    /// Leaves some fields as they are.
    package mutating func remove(_ fields: FieldSet<Flag.Field>) {
        self.fields.subtract(fields)
        for field in fields.inOrder { self.values.take(field, from: .nothing) }
    }

    private static func target(
        _ before: FlagDefinition,
        _ after: FlagDefinition
    ) throws(FlagsError) -> FlagDefinition {
        var target = after
        if target.salt.isEmpty { target.salt = before.salt }
        if target.bucketBy.isEmpty { target.bucketBy = before.bucketBy }
        target.chooseVariationsByName(keeping: before)
        target = try target.validatedInAnyStatus()
        guard target.key == before.key else {
            throw FlagsError(.invalidName, .keyCannotChange(before.key, target.key))
        }
        guard target.salt.isSame(as: before.salt), target.bucketBy.isSame(as: before.bucketBy)
        else {
            throw FlagsError(.invalidText, .bucketingCannotChange(before.key))
        }
        return target
    }
}

extension FlagPatch.Bound {
    /// Creates a bound at `moment`, or no bound if `moment` is `nil`.
    public init(_ moment: Timestamp?) {
        self = moment.map { .at($0) } ?? .none
    }
}

extension Override {
    /// Returns the overrides to remove and to set, in order, to turn `before` into `after`.
    public static func changes(
        from before: [Override],
        to after: [Override]
    ) -> (removed: [Override], set: [Override]) {
        let earlier = Set(before)
        let kept = Set(after.map(\.place))
        return (
            removed: before.filter { !kept.contains($0.place) },
            set: after.filter { !earlier.contains($0) }
        )
    }
}
