internal import Flags

extension FlagStore {
    mutating func put(
        _ definition: SegmentDefinition,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard let count = self.states[environment]?.segments.count else {
            throw .noEnvironment(environment)
        }
        try Refusal.checking { () throws(FlagsError) in
            try definition.validate(at: self.evaluationLevel)
        }
        let key = definition.key
        let before = self.segment(environment, key)
        try Self.checkBase(
            stamp.basedOn,
            .segment(key),
            changedAt: before?.revision,
            by: before?.updatedBy ?? "",
            at: before?.updatedAt
        )
        guard !self.equality.holds(definition, before?.definition) else { return [] }
        if self.isServed(segment: key, in: environment) {
            try stamp.authority.demand(.release, in: environment)
        }
        guard before != nil || count < FlagsLimits.segmentsPerEnvironmentMax else {
            throw .tooMany(.segmentsOf(environment), FlagsLimits.segmentsPerEnvironmentMax)
        }
        let state = self.states[environment]
        try Refusal.checking { () throws(FlagsError) in
            try definition.checkDependencies(
                { state?.segments[$0]?.segment.definition },
                users: { state?.segmentUsers.segments(using: $0) ?? [] }
            )
        }
        let after = Segment(
            definition: definition,
            createdAt: before?.createdAt ?? self.time,
            createdBy: before?.createdBy ?? stamp.actor,
            updatedAt: self.time,
            updatedBy: stamp.actor,
            revision: stamp.revision
        )
        let stored = StoredSegment(
            compiled: CompiledSegment(after, previous: state?.compiledSegment(key))
        )
        self.states[environment]?.setSegment(key, stored)
        self.states[environment]?.segmentUsers.replace(
            before?.definition.segmentKeys ?? [],
            by: definition.segmentKeys,
            of: .segment(key)
        )
        var row = self.history(
            .segment,
            key,
            of: environment.organization,
            in: environment,
            from: before,
            to: after,
            stamp
        )
        if self.rules.recordsSegmentEdits, let before, case .history(var edited) = row {
            edited.edit = SegmentEdit(from: before, to: definition)
            row = .history(edited)
        }
        return [.segment(environment, after), row]
    }

    mutating func removeSegment(
        _ key: String,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard self.hasEnvironment(environment) else { throw .noEnvironment(environment) }
        guard let before = self.segment(environment, key) else {
            throw .missing(.segment(key), in: environment)
        }
        try Self.checkBase(
            stamp.basedOn,
            .segment(key),
            changedAt: before.revision,
            by: before.updatedBy,
            at: before.updatedAt
        )
        if let user = self.states[environment]?.segmentUsers.firstUser(of: key) {
            throw Refusal(code: .invalid, message: .segmentInUse(key, user.phrase))
        }
        self.states[environment]?.setSegment(key, nil)
        self.states[environment]?.segmentUsers.replace(
            before.definition.segmentKeys,
            by: [],
            of: .segment(key)
        )
        let row = self.history(
            .segment,
            key,
            of: environment.organization,
            in: environment,
            from: before,
            to: nil,
            stamp
        )
        let removed = Effect.segmentRemoved(environment, key: key, revision: stamp.revision)
        return [removed, row] + self.noteRemoval(in: environment, at: stamp.revision)
    }
}
