extension FlagPatch {
    /// The least patch that makes a flag that is as `before` says what `after` says.
    ///
    /// `after` is completed and validated; where it leaves the salt or the attribute to bucket by
    /// empty, they stay. Overrides are not part of a patch: see `Override.changes(from:to:)`.
    ///
    /// - Throws: when `after` is not valid, or changes what is fixed for ever: key, salt, bucketing.
    public init(from before: FlagDefinition, to after: FlagDefinition) throws(FlagsError) {
        let target = try Self.target(before, after)
        self.init()
        self.fields = target.changes(since: before)
        self.fields.subtract([.overrides])
        for field in self.fields.inOrder { self.values.take(field, from: target) }
    }

    /// Whether it changes nothing.
    public var isEmpty: Bool { self.fields.isEmpty }

    private static func target(
        _ before: FlagDefinition,
        _ after: FlagDefinition
    ) throws(FlagsError) -> FlagDefinition {
        var target = after
        if target.salt.isEmpty { target.salt = before.salt }
        if target.bucketBy.isEmpty { target.bucketBy = before.bucketBy }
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
    /// A bound at `moment`, or none.
    public init(_ moment: Timestamp?) {
        self = moment.map { .at($0) } ?? .none
    }
}

extension Override {
    /// What to remove and what to set, in order, so that `before` becomes `after`.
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
