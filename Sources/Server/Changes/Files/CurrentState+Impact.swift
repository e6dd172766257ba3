internal import Advice
package import BanderaClientProtocol
package import Declarative
internal import FlagStore
package import Flags

extension CurrentState {
    /// The effects that all steps together have on users, for comparisons, which have no `ChangePlan`.
    ///
    /// Unless they are atomic, users can also lose a feature between two writes.
    package func effects(
        of steps: [ApplyStep],
        now: Timestamp,
        isAtomic: Bool = true
    ) -> [UserEffect] {
        let places = Dictionary(grouping: steps, by: \.environment)
        let all = places.keys.compactMap(\.self).sorted()
        var impact = ChangeImpact()
        for environment in all {
            let own = self.impact(
                of: places[environment] ?? [],
                in: environment,
                now: now,
                isAtomic: isAtomic
            )
            impact.add(own, in: all.count > 1 ? environment : nil)
        }
        return impact.effects
    }

    private func impact(
        of steps: [ApplyStep],
        in environment: EnvironmentID,
        now: Timestamp,
        isAtomic: Bool
    ) -> ChangeImpact {
        let old = Objects(
            now: now,
            flags: self.flags[environment] ?? [:],
            segments: (self.segments[environment] ?? [:]).mapValues(\.definition)
        )
        var new = Objects(now: now)
        for step in steps { new.take(step, over: old.source()) }
        let uses = Uses(in: [old, new])
        let flags = steps.filter { $0.difference.kind == "flag" }.map {
            FlagKey($0.difference.subject)
        }
        var impact = ChangeImpact(
            flags: flags,
            segments: steps.map(\.difference).filter {
                $0.kind == "segment" && new.segments[$0.subject] != nil
            }.map(\.subject),
            dependents: uses.flags(reachedFrom: steps),
            from: old.source(),
            to: new.source(over: old.source()),
            limit: .max
        )
        if !isAtomic { Self.addPassingLosses(of: steps, to: &impact, from: old, uses) }
        return impact
    }

    /// Adds the losses between the writes, for flags that take several and lose nobody in the end.
    private static func addPassingLosses(
        of steps: [ApplyStep],
        to impact: inout ChangeImpact,
        from old: Objects,
        _ uses: Uses
    ) {
        var writes: [FlagKey: Int] = [:]
        for step in steps {
            for key in uses.flags(reachedFrom: [step]) where old.flags[key]?.enabled == true {
                writes[key, default: 0] += step.commands.count
            }
        }
        var open = Set(writes.filter { $0.value > 1 }.keys)
        open.subtract(impact.impacts.filter { $0.loss != .nobody && $0.from == nil }.map(\.flag))
        func check(_ between: FlagSource, after steps: [ApplyStep]) {
            let keys = uses.flags(reachedFrom: steps).filter(open.contains)
            guard !keys.isEmpty else { return }
            open.subtract(impact.addPassingLosses(of: keys, from: old.source(), to: between))
        }
        var done = Objects(now: old.now)
        for wave in steps.waves where !open.isEmpty {
            let wave = wave.map { steps[$0] }
            let start = done.source(over: old.source())
            // Any step of a wave can be the first.
            for step in wave {
                var alone = Objects(now: old.now)
                alone.take(step, over: start)
                done.take(step, over: start)
                for flag in step.passingFlags(from: start) {
                    check(start.replacing(flag), after: [step])
                }
                check(alone.source(over: start), after: [step])
            }
            if wave.count > 1 { check(done.source(over: old.source()), after: wave) }
        }
    }
}

extension UserEffect {
    /// The effect as a plan with several environments words it.
    package func naming(_ environment: EnvironmentID) -> UserEffect {
        var named = self
        named.message = Phrase.inEnvironment(environment, self.message).english
        return named
    }
}

/// Some flags and segments of an environment.
private struct Objects {
    let now: Timestamp
    var flags: [FlagKey: Flag] = [:]
    var segments: [String: SegmentDefinition] = [:]

    /// These objects, and all others from `base`.
    func source(over base: FlagSource? = nil) -> FlagSource {
        FlagSource(
            at: self.now,
            flag: { self.flags[$0] ?? base?.flag($0) },
            segment: { self.segments[$0] ?? base?.segment($0) }
        )
    }

    /// Adds the object of a step as the step leaves it.
    mutating func take(_ step: ApplyStep, over base: FlagSource) {
        let key = FlagKey(step.difference.subject)
        if let definition = step.segment {
            self.segments[definition.key] = definition
        } else if let definition = step.definition {
            self.flags[key] = Flag(creating: definition, time: self.now, actor: "", revision: .zero)
        } else if step.action == .archive {
            self.flags[key] = base.flag(key)
            self.flags[key]?.isArchived = true
        }
    }
}

/// The flags and segments that use each flag or segment.
private struct Uses {
    private var users: [SegmentUser: Set<SegmentUser>] = [:]

    init(in states: [Objects]) {
        for flag in states.flatMap(\.flags.values) {
            let used =
                flag.targeting.prerequisites.map { SegmentUser.flag($0.flag.rawValue) }
                + flag.targeting.segmentKeys.map { SegmentUser.segment($0) }
            for name in used { self.users[name, default: []].insert(.flag(flag.key.rawValue)) }
        }
        for segment in states.flatMap(\.segments.values) {
            for key in segment.segmentKeys {
                self.users[.segment(key), default: []].insert(.segment(segment.key))
            }
        }
    }

    /// The flags that the steps edit, and those that use an edited flag or segment, directly or not.
    func flags(reachedFrom steps: [ApplyStep]) -> [FlagKey] {
        var reached: Set<SegmentUser> = []
        var open = steps.map(\.difference).compactMap { edit -> SegmentUser? in
            switch edit.kind {
            case "flag": .flag(edit.subject)
            case "segment": .segment(edit.subject)
            default: nil
            }
        }
        while let name = open.popLast() {
            if reached.insert(name).inserted { open += self.users[name] ?? [] }
        }
        return reached.compactMap { if case .flag(let key) = $0 { FlagKey(key) } else { nil } }
            .sorted()
    }
}

extension ApplyStep {
    /// The flag once its overrides are removed, and once it is patched but lacks the new overrides.
    fileprivate func passingFlags(from source: FlagSource) -> [Flag] {
        guard self.commands.count > 1, let definition = self.definition,
            var stripped = source.flag(definition.key)
        else { return [] }
        var removed: [OverrideLevel: Set<String>] = [:]
        for case .removeOverride(_, _, let level, let subject) in self.commands {
            removed[level, default: []].insert(subject)
        }
        stripped.targeting.overrides.removeAll { removed[$0.level]?.contains($0.subject) == true }
        var patched = Flag(creating: definition, time: source.now, actor: "", revision: .zero)
        patched.targeting.overrides = stripped.targeting.overrides
        return [stripped, patched]
    }
}
