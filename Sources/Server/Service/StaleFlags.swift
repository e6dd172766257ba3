package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags

extension StaleFlagsRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<StaleFlagsResponse> {
        guard let view = context.store.view(of: self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let now = context.now
        let long = StaleFlag.cutoff(days: self.days, before: now)
        let scans = context.store.codeScans(in: self.environment)
        let revision = context.store.applied
        let bytesMax = context.pageBytesMax
        return .computed(for: self.environment.organization) {
            let flags = view.flags(after: self.after.isEmpty ? nil : FlagKey(self.after))
            let stale = flags.compactMap { stored in
                var stale = StaleFlag(stored.flag, in: view, now: now, before: long)
                stale?.codeReferences = FlagReferences(to: stored.flag, in: scans).count
                return stale
            }
            let page = AnswerPage(stale, bytesMax: bytesMax) {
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
    init?(_ flag: Flag, in view: EnvironmentView, now: Timestamp, before long: Timestamp) {
        guard flag.phase == nil else { return nil }
        let end = flag.labels.temporaryUntil.flatMap { $0 <= now ? $0 : nil }
        let same = view.constant(of: flag, now: now).flatMap { $0.since <= long ? $0 : nil }
        guard end != nil || same != nil else { return nil }
        self.init(
            key: flag.key,
            owner: flag.labels.owner,
            temporaryUntil: end,
            variation: same?.variation.name ?? "",
            unchangedSince: same?.since
        )
    }
}
