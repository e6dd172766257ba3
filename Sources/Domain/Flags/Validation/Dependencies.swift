extension [Clause] {
    /// The keys of the segments that clauses name, in order, perhaps repeated.
    package var segmentKeys: [String] {
        var keys: [String] = []
        for clause in self where clause.comparison == .segment {
            for case .string(let key) in clause.values { keys.append(key) }
        }
        return keys
    }
}

extension SegmentDefinition {
    /// The keys of the segments that the rules refer to, in order and possibly with duplicates.
    public var segmentKeys: [String] { self.rules.flatMap(\.segmentKeys) }

    /// Checks that the referenced segments exist, form no cycle, and stay within the depth limit.
    ///
    /// The depth is measured from the outermost segment that refers to this one. `segment` looks up
    /// an existing segment, without this definition applied. `users` returns the segments that
    /// refer to a given segment.
    public func checkDependencies(
        _ segment: (String) -> SegmentDefinition?,
        users: (String) -> [String] = { _ in [] }
    ) throws(FlagsError) {
        guard !self.segmentKeys.isEmpty else { return }
        try withoutActuallyEscaping(segment) { (segment) throws(FlagsError) in
            // A segment is itself one level of what an evaluation goes down.
            var walk = DependencyWalk<String>(
                .segments,
                depthMax: FlagsLimits.segmentDepthMax - 1
            ) { (key) throws(FlagsError) in
                if key == self.key { return self.segmentKeys }
                guard let found = segment(key) else { throw Targeting.noSegment(key) }
                return found.segmentKeys
            }
            let height = try walk.check(from: self.key)
            try DependencyWalk.checkUsers(
                .segments,
                of: self.key,
                height: height,
                depthMax: FlagsLimits.segmentDepthMax - 1,
                users
            )
        }
    }
}

extension Targeting {
    /// The keys of the segments that the rules refer to, in order and possibly with duplicates.
    public var segmentKeys: [String] { self.rules.flatMap(\.clauses.segmentKeys) }

    /// Checks that the segments that the rules refer to exist.
    public func checkSegments(_ exists: (String) -> Bool) throws(FlagsError) {
        for key in self.segmentKeys where !exists(key) { throw Self.noSegment(key) }
    }

    /// Validates the prerequisites of the flag `key`.
    ///
    /// The prerequisites must exist, have the required variations, form no cycle, and stay within
    /// the depth limit. The depth is measured from the outermost flag that depends on this one.
    ///
    /// `flag` looks up an existing flag, and is not used for `key` itself. `users` returns the
    /// flags that have a given flag as a prerequisite.
    public func checkPrerequisites(
        of key: FlagKey,
        _ flag: (FlagKey) -> Flag?,
        users: (FlagKey) -> [FlagKey] = { _ in [] }
    ) throws(FlagsError) {
        guard !self.prerequisites.isEmpty else { return }
        for prerequisite in self.prerequisites where prerequisite.flag != key {
            guard let other = flag(prerequisite.flag), !other.isArchived else {
                throw FlagsError(.invalidTargeting, .noPrerequisite(prerequisite.flag))
            }
            for name in prerequisite.variations {
                try Flag.checkHas(name, other.variations) {
                    .ofPrerequisite(prerequisite.flag)
                }
            }
        }
        let own = self.prerequisites.map(\.flag)
        try withoutActuallyEscaping(flag) { (flag) throws(FlagsError) in
            var walk = DependencyWalk<FlagKey>(
                .prerequisites,
                depthMax: FlagsLimits.prerequisiteDepthMax
            ) { (other) throws(FlagsError) in
                other == key ? own : flag(other)?.targeting.prerequisites.map(\.flag) ?? []
            }
            let height = try walk.check(from: key)
            try DependencyWalk.checkUsers(
                .prerequisites,
                of: key,
                height: height,
                depthMax: FlagsLimits.prerequisiteDepthMax,
                users
            )
        }
    }

    fileprivate static func noSegment(_ key: String) -> FlagsError {
        FlagsError(.invalidTargeting, .noSegment(TextRules.abridged(key)))
    }
}
