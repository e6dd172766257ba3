internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Service

extension CurrentState {
    /// The effects that all steps together have on users; the cluster only sees them one by one.
    func effects(of steps: [ApplyStep], now: Timestamp) -> [UserEffect] {
        let places = Dictionary(grouping: steps, by: \.environment)
        return places.keys.compactMap(\.self).sorted().flatMap { place in
            self.impact(of: places[place] ?? [], in: place, now: now).effects.map { effect in
                var effect = effect
                if places.keys.count(where: { $0 != nil }) > 1 { effect.message += " (\(place))" }
                return effect
            }
        }
    }

    private func impact(
        of steps: [ApplyStep],
        in place: EnvironmentID,
        now: Timestamp
    ) -> ChangeImpact {
        let oldFlags = self.flags[place] ?? [:]
        let oldSegments = (self.segments[place] ?? [:]).mapValues(\.definition)
        var (flags, segments) = (oldFlags, oldSegments)
        var edited: (flags: [FlagKey], segments: [String]) = ([], [])
        for step in steps {
            let key = FlagKey(step.difference.subject)
            if case .putSegment(_, let definition) = step.commands.first {
                segments[definition.key] = definition
                edited.segments.append(definition.key)
            } else if let definition = step.definition {
                flags[key] = Flag(creating: definition, time: now, actor: "", revision: .zero)
                edited.flags.append(key)
            } else if step.action == .archive {
                flags[key]?.isArchived = true
                edited.flags.append(key)
            }
        }
        return ChangeImpact(
            flags: edited.flags,
            segments: edited.segments,
            dependents: Self.dependents(of: edited, flags, segments),
            from: FlagSource(at: now, flag: { oldFlags[$0] }, segment: { oldSegments[$0] }),
            to: FlagSource(at: now, flag: { flags[$0] }, segment: { segments[$0] }),
            limit: .max
        )
    }

    /// The flags that use an edited flag or segment, directly or not.
    private static func dependents(
        of edited: (flags: [FlagKey], segments: [String]),
        _ flags: [FlagKey: Flag],
        _ segments: [String: SegmentDefinition]
    ) -> [FlagKey] {
        var users: [String: [String]] = [:]
        for flag in flags.values {
            let used =
                flag.targeting.prerequisites.map { "flag \($0.flag)" }
                + flag.targeting.segmentKeys.map { "segment \($0)" }
            for name in used { users[name, default: []].append("flag \(flag.key)") }
        }
        for segment in segments.values {
            for key in segment.segmentKeys {
                users["segment \(key)", default: []].append("segment \(segment.key)")
            }
        }
        var reached: Set<String> = []
        var open = edited.flags.map { "flag \($0)" } + edited.segments.map { "segment \($0)" }
        while let name = open.popLast() {
            if reached.insert(name).inserted { open += users[name] ?? [] }
        }
        return flags.keys.filter { reached.contains("flag \($0)") }.sorted()
    }
}
