internal import Flags

extension ApplyPlan {
    /// Archives flags and removes segments that are not in the file, if it lists such.
    ///
    /// Objects go before their dependencies, in the opposite order of creation.
    static func pruning(
        _ current: CurrentState,
        _ desired: DesiredState
    ) throws(FileFailure) -> [ApplyStep] {
        let kept = Set(
            desired.flags.map { "flag \($0.environment)/\($0.definition.key)" }
                + desired.segments.map { "segment \($0.environment)/\($0.definition.key)" }
        )
        var steps: [ApplyStep] = []
        for place in desired.places {
            let flags = (current.flags[place] ?? [:]).values
            if desired.flagPlaces.contains(place) {
                steps += try self.flagPruning(flags.filter { !$0.isArchived }, kept, in: place)
            }
            guard desired.segmentPlaces.contains(place) else { continue }
            steps += try self.segmentPruning(current, flags, kept, in: place)
        }
        return steps
    }

    private static func flagPruning(
        _ known: [Flag],
        _ kept: Set<String>,
        in place: EnvironmentID
    ) throws(FileFailure) -> [ApplyStep] {
        let flags = known.filter { !kept.contains("flag \(place)/\($0.key)") }
            .sorted { $0.key.rawValue < $1.key.rawValue }
        let ordered = try self.ordered(
            flags.map { ($0.key.rawValue, $0) },
            "prerequisites"
        ) { flag in
            flag.targeting.prerequisites.map(\.flag.rawValue)
        }
        let uses = flags.flatMap { user in
            user.targeting.prerequisites.map { ($0.flag, "flag \(place)/\(user.key)") }
        }
        let users = Dictionary(grouping: uses, by: \.0)
        return ordered.reversed().map { flag in
            let present = FlagDefinition(flag)
            var step = ApplyStep(
                .archive,
                Difference(
                    kind: "flag",
                    subject: flag.key.rawValue,
                    before: present.document,
                    after: .null
                ),
                of: place.organization,
                in: place,
                basis: flag.revision,
                [.archiveFlag(place, flag.key)],
                needs: (users[flag.key] ?? []).map(\.1)
            )
            step.referred = self.needs(of: present, in: place)
            return step
        }
    }

    private static func segmentPruning(
        _ current: CurrentState,
        _ flags: some Collection<Flag>,
        _ kept: Set<String>,
        in place: EnvironmentID
    ) throws(FileFailure) -> [ApplyStep] {
        let known = Array((current.segments[place] ?? [:]).values)
        let segments = known.filter { !kept.contains("segment \(place)/\($0.key)") }
            .sorted { $0.key < $1.key }
        guard !segments.isEmpty else { return [] }
        let ordered = try self.ordered(segments.map { ($0.key, $0) }, "segments") { segment in
            segment.definition.rules.joined().segments
        }
        let uses =
            known.flatMap { user in
                user.definition.rules.joined().segments.map { ($0, "segment \(place)/\(user.key)") }
            }
            + flags.flatMap { user in
                user.targeting.rules.flatMap(\.clauses).segments
                    .map { ($0, "flag \(place)/\(user.key)") }
            }
        let users = Dictionary(grouping: uses, by: \.0)
        var steps: [ApplyStep] = []
        for segment in ordered.reversed() {
            steps += try self.segment(
                .removeSegment(place, key: segment.key),
                after: Set((users[segment.key] ?? []).map(\.1)).sorted(),
                in: current
            )
        }
        return steps
    }
}
