internal import Advice
package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
package import Service

extension StaleFlagsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> StaleFlagsResponse {
        guard let view = context.store.view(of: self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let now = context.now
        let long = StaleFlag.cutoff(days: self.days, before: now)
        let scans = context.store.codeScans(in: self.environment)
        let revision = context.store.applied
        let bytesMax = context.pageBytesMax
        let isPerson = context.caller.mayReadNames
        return try await context.records(of: self.environment.organization) { ledger in
            let history = ledger.flagHistory(in: self.environment)
            let flags = view.laterFlags(after: self.after).lazy
                .map { isPerson ? $0 : $0.withoutNames }
                .filter { $0.belongs(to: self.owner) }
            let stale = flags.compactMap { flag -> StaleFlag? in
                var stale = StaleFlag(flag, in: view, now: now, before: long, history)
                stale?.codeReferences = FlagReferences(to: flag, in: scans).count
                return stale
            }
            let page = AnswerPage(stale, limit: self.limit, bytesMax: bytesMax) {
                StaleFlagsResponse(revision: .zero, flags: [$0])
            }
            return StaleFlagsResponse(
                revision: revision,
                flags: page.elements,
                hasMore: page.hasMore
            )
        }
    }
}

extension StaleFlag {
    /// The time since which a flag must be unchanged to be stale.
    static func cutoff(days: UInt32, before now: Timestamp) -> Timestamp {
        Timestamp(milliseconds: now.milliseconds - Int64(days) * 86_400_000)
    }

    /// `nil` when the flag is still needed, as far as its dates and its values tell.
    init?(
        _ flag: Flag,
        in view: EnvironmentView,
        now: Timestamp,
        before long: Timestamp,
        _ history: @escaping FlagHistory
    ) {
        guard flag.phase == nil else { return nil }
        let end = flag.labels.temporaryUntil.flatMap { $0 <= now ? $0 : nil }
        let same = view.constant(of: flag, now: now, history: history).flatMap {
            $0.since <= long ? $0 : nil
        }
        guard end != nil || same != nil else { return nil }
        self.init(
            key: flag.key,
            owner: flag.labels.owner,
            temporaryUntil: end,
            variation: same?.variation.name ?? "",
            unchangedSince: same?.since,
            endsAt: flag.end.flatMap {
                flag.status == .active && flag.enabled && $0 > now ? $0 : nil
            }
        )
    }
}

extension Ledger {
    /// Reads the last change of a flag, and earlier ones only if they are needed.
    ///
    /// Rows that cannot be read only make a flag seem more recent.
    func flagHistory(in environment: EnvironmentID) -> FlagHistory {
        { flag in
            guard flag.revision != flag.createdRevision else { return AnySequence([]) }
            let next = Revision(flag.revision.rawValue + 1)
            let portions = [0..<1, 1..<8, 8..<InsightLimits.staleEditsMax].lazy.flatMap { range in
                let page = try? self.history(
                    environment,
                    flag.key,
                    before: next,
                    limit: range.upperBound
                )
                return (page?.rows ?? []).dropFirst(range.lowerBound)
            }
            return AnySequence(portions)
        }
    }
}
