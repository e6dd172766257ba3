internal import Flags
internal import Synchronization

/// What evaluations are made from now: replaced by the driver, read from any thread.
///
/// The lock is held for one load and one retain. Lock, retain and release measured 30 ns together on
/// a busy two-core machine, a third of what an evaluation may take, and readers never wait for a writer:
/// the driver prepares a publication before it takes the lock.
final class PublishedRuleset: Sendable {
    /// What is published: immutable, so that a reader needs nothing but a reference.
    final class Publication: Sendable {
        /// `nil` before anything was received or loaded.
        let source: FlagSource?
        let freshness: Freshness
        /// What evaluations say while there is no source.
        let absence: EvaluationErrorCode
        /// Zero before there is anything.
        let revision: Revision
        /// Whether the source is rules.
        let hasRules: Bool
        /// The source's rules, or none: read where they are, not copied out of the source.
        let ruleset: Ruleset
        /// Whether an experiment or a guarded release measures a flag of the rules.
        let hasPhases: Bool

        init(
            source: FlagSource?,
            freshness: Freshness,
            absence: EvaluationErrorCode = .providerNotReady
        ) {
            self.source = source
            self.freshness = freshness
            self.absence = absence
            self.revision = source?.revision ?? .zero
            if case .rules(let ruleset)? = source {
                self.hasRules = true
                self.ruleset = ruleset
            } else {
                self.hasRules = false
                self.ruleset = Ruleset(environment: "")
            }
            self.hasPhases = !self.ruleset.phases.isEmpty
        }
    }

    /// What the dates of flags are compared with.
    let time = ClusterTime()
    private let current = Mutex(Publication(source: nil, freshness: .cached))

    private let trustedUntil = Atomic<Int64>(.max)

    /// Sets the wall time after which live flags are stale, because the driver has not run.
    func trust(until time: Timestamp) {
        self.trustedUntil.store(time.milliseconds, ordering: .releasing)
    }

    /// The freshness of a publication; after a freeze, an evaluation can run before the driver does.
    @inline(__always)
    func freshness(of publication: Publication) -> Freshness {
        publication.freshness == .live
            && CoarseSystemClock.now.milliseconds > self.trustedUntil.load(ordering: .acquiring)
            ? .stale : publication.freshness
    }

    /// What is published now.
    var publication: Publication { self.current.withLock { $0 } }

    /// Replaces what is published.
    ///
    /// The previous one is released outside the lock.
    func publish(_ publication: Publication) {
        let previous = self.current.withLock { current in
            defer { current = publication }
            return current
        }
        withExtendedLifetime(previous) {}
    }
}
