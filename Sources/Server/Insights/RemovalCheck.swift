internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Ledger

/// Decides whether a stale flag can be replaced by a constant.
///
/// The same code runs in every environment, so all environments must agree on the value.
struct RemovalCheck {
    private let store: FlagStore
    private let ledger: Ledger
    private let environment: EnvironmentID
    private let now: Timestamp
    private let cutoff: Timestamp
    private let scans: [CodeScan]
    /// The environments that the caller may read, with the flags that have open proposals.
    private let visible: [(id: EnvironmentID, proposed: Set<String>)]
    private let isLimited: Bool

    init(
        _ request: RemovalListRequest,
        in store: FlagStore,
        _ ledger: Ledger,
        now: Timestamp,
        for authority: Authority
    ) {
        self.store = store
        self.ledger = ledger
        self.environment = request.environment
        self.now = now
        self.cutoff = StaleFlag.cutoff(days: request.days, before: now)
        self.scans = store.codeScans(in: request.environment)
        let all = store.environments(of: request.environment.organization).map(\.id)
        self.visible = all.filter { authority.permits(.readUsage, in: $0) }.map { id in
            let open = store.proposals(in: id, includeFinished: false) ?? []
            return (id, Set(open.filter { $0.kind != "segment" }.map(\.subject)))
        }
        // A token for one environment must not learn whether there are others.
        self.isLimited = !authority.environment.isEmpty || self.visible.count < all.count
    }

    /// Returns `nil` unless the flag is stale, or archived and still in the code.
    func removal(of flag: Flag) -> FlagRemoval? {
        let history = self.ledger.flagHistory(in: self.environment)
        guard let view = self.store.view(of: self.environment),
            flag.isArchived
                || StaleFlag(flag, in: view, now: self.now, before: self.cutoff, history) != nil
        else { return nil }
        let references = FlagReferences(to: flag, in: self.scans)
        guard !flag.isArchived || !references.repositories.isEmpty else { return nil }
        let keep = view.constant(of: flag, now: self.now)?.variation
        var blockers: [RemovalBlocker] = []
        for (id, proposed) in self.visible {
            if let kind = self.disagreement(of: flag.key, in: id, with: keep?.value) {
                blockers.append(RemovalBlocker(kind, in: id))
            }
            if proposed.contains(flag.key.rawValue) {
                blockers.append(RemovalBlocker(.proposal, in: id))
            }
            if let dependent = self.store.firstDependent(of: flag.key, in: id) {
                blockers.append(RemovalBlocker(.prerequisite, in: id, dependent: dependent))
            }
        }
        if references.count == nil || references.outdatedScans > 0 {
            blockers.append(RemovalBlocker(.notScanned, in: self.environment))
        }
        if self.isLimited { blockers.append(RemovalBlocker(.limitedAccess, in: self.environment)) }
        return FlagRemoval(
            key: flag.key,
            keep: blockers.isEmpty ? keep : nil,
            blockers: blockers,
            references: references
        )
    }

    private func disagreement(
        of key: FlagKey,
        in environment: EnvironmentID,
        with value: Value?
    ) -> RemovalBlocker.Kind? {
        guard let flag = self.store.flag(environment, key)?.flag, !flag.isArchived else {
            return .missing
        }
        let history = self.ledger.flagHistory(in: environment)
        guard let view = self.store.view(of: environment),
            let constant = view.constant(of: flag, now: self.now, history: history)
        else { return .varies }
        if let value, value != constant.variation.value { return .differs }
        if max(flag.end ?? self.now, flag.labels.temporaryUntil ?? self.now) > self.now {
            return .scheduled
        }
        return constant.since > self.cutoff ? .recent : nil
    }
}
