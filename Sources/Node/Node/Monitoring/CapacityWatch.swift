internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Insights
internal import Ledger
internal import Logging
internal import Service
internal import Synchronization

/// Measures for the `GrowthAdmission`: the node's memory, and the record store by organization and as a whole.
final class CapacityWatch: Feature {
    private let admission: GrowthAdmission
    private let memory: @Sendable () -> MemoryUse?
    /// Of all organizations, at the last survey.
    private let budgets = Mutex<[BudgetResponse]>([])

    init(_ admission: GrowthAdmission, memory: @escaping @Sendable () -> MemoryUse?) {
        self.admission = admission
        self.memory = memory
    }

    func run(on host: any FeatureHost) async {
        try? await host.runtime.inBackground {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.watchMemory(on: host) }
                group.addTask { await self.countDisk(on: host) }
                group.addTask { await self.survey(on: host) }
            }
        }
    }

    private func watchMemory(on host: any FeatureHost) async {
        var wasLow = false
        await host.runtime.every(NodeLimits.capacityInterval) {
            guard let use = self.memory() else { return }
            let isLow = use.isLow(wasLow: wasLow)
            guard isLow != exchange(&wasLow, with: isLow) else { return }
            self.admission.note { $0.isMemoryLow = isLow }
            host.node.logger.log(
                level: isLow ? .warning : .notice,
                isLow ? "memory is low: rejecting growth" : "memory is no longer low",
                metadata: [
                    "used": "\(use.usedBytes >> 20) MiB", "limit": "\(use.limitBytes >> 20) MiB",
                ]
            )
        }
    }

    /// Follows new rows and pruning, and counts all rows again from time to time, so that every kind of deletion shows.
    private func countDisk(on host: any FeatureHost) async {
        var (tally, recount) = (DiskTally(), DiskTally?.none)
        var lastCount = (end: host.now, start: Revision.zero)
        await host.runtime.every(NodeLimits.capacityInterval) {
            guard let applied = try? await host.state().applied else { return }
            let isDue =
                abs(host.now.milliseconds(since: lastCount.end))
                >= NodeLimits.diskRecountMilliseconds
            if recount == nil, isDue, tally.completeAt != nil, applied != lastCount.start {
                (recount, lastCount.start) = (DiskTally(), applied)
            }
            if let begun = recount { recount = await self.continuing(begun, on: host) }
            if let done = recount, done.completeAt != nil {
                (tally, recount, lastCount.end) = (done, nil, host.now)
            } else if tally.completeAt != applied {
                tally = await self.continuing(tally, on: host)
            }
            self.admission.note { $0.diskBytes = tally.bytes }
        }
    }

    /// Does not wait for the record store: that would make it write more often.
    private func continuing(_ tally: DiskTally, on host: any FeatureHost) async -> DiskTally {
        let next = try? await host.records(atLeast: .zero) { ledger in
            try? ledger.continuing(tally, bytesMax: NodeLimits.diskCountBytes)
        }
        return next ?? tally
    }

    private func survey(on host: any FeatureHost) async {
        await host.runtime.every(NodeLimits.capacitySurveyInterval) {
            guard let store = try? await host.state() else { return }
            let budgets = store.organizations.map { self.admission.budget(of: $0.id, in: store) }
            self.budgets.withLock { $0 = budgets }
            let percent = try? await host.records(atLeast: .zero) { ledger in
                try? ledger.percentOfSnapshotLimits()
            }
            guard let percent else { return }
            let isFull = percent >= BudgetLimits.fullPercent
            if isFull, !self.admission.readings.isRecordStoreFull {
                host.node.logger.warning(
                    "the record store is near the limit of a backup: rejecting growth",
                    metadata: ["percent": "\(percent)"]
                )
            }
            self.admission.note { $0.isRecordStoreFull = isFull }
        }
    }

    func addMetrics(to text: inout PrometheusText, now _: Timestamp) {
        let (all, refusals) = (self.budgets.withLock { $0 }, self.admission.refusals)
        func add(_ name: String, _ help: String, _ value: ([ByteBudget]) -> Double) {
            let values = [("memory", value(all.map(\.memory))), ("disk", value(all.map(\.disk)))]
            text.add(name, help, by: "budget", values)
        }
        add("bandera_budget_used_bytes", "Bytes that count for the budgets of all organizations.") {
            $0.reduce(0) { $0 + Double($1.usedBytes) }
        }
        add("bandera_budget_tight_organizations", "Organizations that use 90% of a budget or more.")
        {
            Double($0.count(where: \.isTight))
        }
        text.add(
            "bandera_growth_rejections_total",
            "Changes and dry runs that were rejected because they add data.",
            by: "cause",
            GrowthAdmission.Cause.allCases.map { ($0.rawValue, Double(refusals[$0] ?? 0)) }
        )
        text.add(
            "bandera_memory_low",
            "1 while the node is near its memory limit.",
            self.admission.readings.isMemoryLow ? 1 : 0
        )
    }
}
