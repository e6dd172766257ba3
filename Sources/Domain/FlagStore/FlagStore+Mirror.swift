package import Flags

/// The store of a relay, which follows a watch instead of applying commands.
extension FlagStore {
    /// Creates a store with the flags and segments of a ruleset, and shares their compiled form.
    package init(mirroring ruleset: Ruleset, epoch: UInt64) {
        self.init()
        let id = ruleset.environment
        self.states[id] = EnvironmentState(environment: Environment(id: id, name: id.environment))
        for segment in ruleset.segments { self.mirror(.segment(segment), of: ruleset) }
        for flag in ruleset.flags { self.mirror(.flag(flag), of: ruleset) }
        // A ruleset has no archived flags, so nothing tells when they went.
        self.states[id]?.lastRemoval = ruleset.revision
        self.advance(to: ruleset.revision, epoch: epoch)
    }

    /// Takes over changes that `ruleset` already has.
    package mutating func mirror(_ changes: [Change], of ruleset: Ruleset, epoch: UInt64) {
        for change in changes {
            self.mirror(change.item, of: ruleset)
            guard case .segmentRemoved = change.item else { continue }
            self.states[ruleset.environment]?.lastRemoval = change.revision
        }
        self.advance(to: ruleset.revision, epoch: epoch)
    }

    /// Accepts a token.
    package mutating func mirror(_ token: AccessToken) { self.tokens.set(token) }

    /// Notes that nothing else has changed up to `revision`; an earlier one has no effect.
    package mutating func advance(to revision: Revision, epoch: UInt64) {
        guard revision > self.applied else { return }
        self.applied = revision
        self.cluster.begin(epoch, at: revision)
    }

    /// Grows with each change of a token in this process; it is no part of the replicated state.
    package var tokenChanges: UInt64 { self.tokens.changes }

    private mutating func mirror(_ item: Change.Item, of ruleset: Ruleset) {
        let id = ruleset.environment
        switch item {
        case .flag(let flag):
            // A ruleset has no archived flags.
            let stored = StoredFlag(compiled: ruleset.compiledFlag(flag.key) ?? CompiledFlag(flag))
            let before = self.flag(id, flag.key)?.flag
            if before == nil {
                self.states[id]?.add(stored)
            } else {
                self.states[id]?.flags[flag.key] = stored
            }
            self.noteChange(from: before, to: stored.flag, in: id)
            self.states[id]?.noteReferences(from: before, to: stored.flag)
        case .segment(let segment): self.mirror(segment: segment.key, of: ruleset)
        case .segmentRemoved(let key): self.mirror(segment: key, of: ruleset)
        }
    }

    private mutating func mirror(segment key: String, of ruleset: Ruleset) {
        let id = ruleset.environment
        let before = self.segment(id, key)?.definition.segmentKeys ?? []
        let stored = ruleset.compiledSegment(key).map(StoredSegment.init)
        self.states[id]?.setSegment(key, stored)
        self.states[id]?.segmentUsers.replace(
            before,
            by: stored?.segment.definition.segmentKeys ?? [],
            of: .segment(key)
        )
    }
}
