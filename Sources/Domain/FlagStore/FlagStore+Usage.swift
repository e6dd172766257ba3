internal import BanderaReleases
internal import BanderaUsage
internal import Flags

extension FlagStore {
    /// Adds what a node counted; passes over what is about flags and alerts that there are not.
    mutating func record(_ batch: UsageBatch) -> [Effect] {
        var effects: [Effect] = []
        var changed: Set<FlagAddress> = []
        var rows: [UsageRow] = []
        var publicEvaluations: [FlagAddress: UInt64] = [:]
        for counted in batch.rows {
            var row = counted
            row.variation = self.known(row.variation, of: row.flag, in: row.environment)
            let key = FlagAddress(row.environment, row.flag)
            let isKnown = self.changeTotals(key, &changed) { $0.add(row, at: $1) }
            if isKnown { rows.append(row) }
            if batch.isPublic, row.dimension == .total {
                publicEvaluations[key] = row.counts.evaluations.addingCapped(
                    publicEvaluations[key] ?? 0
                )
            }
        }
        for counted in batch.sketches {
            var sketch = counted
            sketch.variation = self.known(
                sketch.variation,
                of: sketch.flag,
                in: sketch.environment
            )
            let isKnown = self.changeTotals(
                FlagAddress(sketch.environment, sketch.flag),
                &changed
            ) { totals, _ in
                totals.merge(sketch)
            }
            guard isKnown else { continue }
            self.tenants[sketch.environment.organization]?.users.merge(sparse: sketch.registers)
        }
        if !rows.isEmpty { effects.append(.usage(rows)) }
        for key in changed.sorted() {
            guard let totals = self.states[key.environment]?.totals[key.flag] else { continue }
            effects.append(.totals(totals))
            effects += self.noteEvaluations(of: key, public: publicEvaluations[key] ?? 0)
        }
        if !batch.denied.isEmpty { effects.append(.denied(batch.denied, at: self.time)) }
        // Records have no place for them before.
        if !batch.reads.isEmpty, self.rules.recordsReads {
            effects.append(.reads(batch.reads, at: self.time))
        }
        if batch.dropped > 0 {
            let (sum, isOver) = self.dropped.addingReportingOverflow(batch.dropped)
            self.dropped = isOver ? .max : sum
            effects.append(.dropped(self.dropped))
        }
        for report in batch.deliveries {
            if let alert = self.note(report) { effects.append(.alert(alert)) }
        }
        return effects
    }

    /// A variation that a flag has, or none, as it is; any other name stands for all that were made
    /// up, so that no report lets what is kept of a flag grow.
    private func known(
        _ variation: String,
        of key: FlagKey,
        in environment: EnvironmentID
    ) -> String {
        guard !variation.isEmpty, let flag = self.states[environment]?.flags[key]?.flag,
            !flag.variations.contains(where: { $0.name == variation })
        else { return variation }
        return UsageRow.others
    }

    /// Changes a flag's totals; false when there is no such flag.
    private mutating func changeTotals(
        _ key: FlagAddress,
        _ changed: inout Set<FlagAddress>,
        _ change: (inout UsageTotals, Timestamp) -> Void
    ) -> Bool {
        guard self.states[key.environment]?.flags[key.flag] != nil else { return false }
        let empty = UsageTotals(environment: key.environment, flag: key.flag)
        let time = self.time
        if self.states[key.environment]?.totals[key.flag] == nil {
            self.states[key.environment]?.totals[key.flag] = empty
        }
        self.states[key.environment]?.changeTotals(of: key.flag) { change(&$0, time) }
        changed.insert(key)
        return true
    }

    /// Puts a release on the agenda that has been evaluated as often as it must be.
    ///
    /// - Parameter count: the new evaluations of `client_sdk` tokens, which the release may exclude.
    private mutating func noteEvaluations(of key: FlagAddress, public count: UInt64) -> [Effect] {
        guard let id = self.flag(key.environment, key.flag)?.flag.release,
            var release = self.release(id, of: key.environment.organization)
        else { return [] }
        let excludes = release.plan.serversOnly && count > 0
        if excludes { release.evaluationsBefore = release.evaluationsBefore.addingCapped(count) }
        _ = self.store(release)
        return excludes ? [.release(release)] : []
    }
}

extension FlagStore.EnvironmentState {
    fileprivate mutating func changeTotals(
        of flag: FlagKey,
        _ change: (inout UsageTotals) -> Void
    ) {
        guard var totals = self.totals.removeValue(forKey: flag) else { return }
        change(&totals)
        self.totals[flag] = totals
    }
}

/// A flag's name in the cluster.
private struct FlagAddress: Hashable, Comparable {
    let environment: EnvironmentID
    let flag: FlagKey

    init(_ environment: EnvironmentID, _ flag: FlagKey) {
        self.environment = environment
        self.flag = flag
    }

    static func < (lhs: FlagAddress, rhs: FlagAddress) -> Bool {
        (lhs.environment, lhs.flag) < (rhs.environment, rhs.flag)
    }
}
