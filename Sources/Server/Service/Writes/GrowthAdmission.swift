package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
internal import Synchronization

/// Rejects growth beyond an organization's budgets or the limits of the nodes, before the log.
///
/// No budget prevents an emergency rollback, turning a flag off, or a deletion.
package final class GrowthAdmission: Sendable {
    /// Counts admitted growth as used, until it is released: keep it until the write has its result.
    package final class Reservation: Sendable {
        private let growth: Growth
        private let admission: GrowthAdmission

        fileprivate init(_ growth: Growth, of admission: GrowthAdmission) {
            self.growth = growth
            self.admission = admission
        }

        deinit {
            let (organization, bytes) = (self.growth.organization, self.growth.bytes)
            self.admission.state.withLock { state in
                let rest = state.reserved[organization, default: 0] - bytes
                state.reserved[organization] = rest > 0 ? rest : nil
            }
        }
    }

    /// The limit that rejects growth.
    package enum Cause: String, Sendable, CaseIterable {
        case memoryBudget = "memory_budget"
        case diskBudget = "disk_budget"
        case nodeMemory = "node_memory"
        case recordStore = "record_store"
    }

    /// What the node has measured.
    package struct Readings: Sendable {
        /// The history and usage of each organization.
        package var diskBytes: [String: Int] = [:]
        /// Whether this node is near its limit of memory.
        package var isMemoryLow = false
        /// Whether another voter is; it must hold the same data.
        package var isPeerMemoryLow = false
        /// Whether the record store is near the size that a snapshot may have.
        package var isRecordStoreFull = false
    }

    private struct State {
        var readings = Readings()
        var reserved: [String: Int] = [:]
        var refusals: [Cause: Int] = [:]
    }

    private let state = Mutex(State())

    package init() {}

    package var readings: Readings { self.state.withLock { $0.readings } }

    /// The number of rejected changes, with dry runs.
    package var refusals: [Cause: Int] { self.state.withLock { $0.refusals } }

    /// Takes new measurements.
    package func note(_ change: (inout Readings) -> Void) {
        self.state.withLock { change(&$0.readings) }
    }

    /// The budgets of an organization, and their use.
    package func budget(of organization: String, in store: FlagStore) -> BudgetResponse {
        let quotas = store.quotas(of: organization) ?? Quotas()
        return BudgetResponse(
            memory: ByteBudget(
                usedBytes: UInt64(store.memoryBytes(of: organization)),
                budgetBytes: UInt64(quotas.memoryBytes)
            ),
            disk: ByteBudget(
                usedBytes: UInt64(self.readings.diskBytes[organization] ?? 0),
                budgetBytes: UInt64(quotas.diskBytes)
            )
        )
    }

    /// Whether an organization has used up its budget of disk space.
    package func lacksDisk(_ organization: String, in store: FlagStore) -> Bool {
        let budget = (store.quotas(of: organization) ?? Quotas()).diskBytes
        return self.readings.diskBytes[organization] ?? 0 >= budget
    }

    /// Warns of the budgets that are nearly used after a change, if they can reject such a change.
    package func warnings(about growth: Growth, in store: FlagStore) -> [Phrase] {
        guard growth.isLimited else { return [] }
        var budget = self.budget(of: growth.organization, in: store)
        budget.memory.usedBytes = UInt64(
            clamping: budget.memory.used.bytes + growth.bytes + growth.spareBytes
        )
        return [(budget.memory, Phrase.memoryBudgetNear), (budget.disk, .diskBudgetNear)]
            .compactMap { use, warning in
                let isNear = 100 * use.used.bytes >= BudgetLimits.warningPercent * use.budget.bytes
                return isNear ? warning(growth.organization, use.used, use.budget) : nil
            }
    }

    /// Throws unless there is room for the growth; a dry run drops the reservation at once.
    @discardableResult
    package func admit(_ growth: Growth, in store: FlagStore) throws(Status) -> Reservation? {
        let needsBudget =
            growth.bytes > 0
            || growth.waits
                && store.waitingBytes(of: growth.organization) >= BudgetLimits.reserveBytes
        guard needsBudget || growth.needsReserve else { return nil }
        let budget = self.budget(of: growth.organization, in: store)
        let refusal = self.state.withLock { state -> Refusal? in
            var memory = budget.memory
            memory.usedBytes += UInt64(state.reserved[growth.organization] ?? 0)
            guard
                let cause = state.readings.obstacle(
                    to: growth,
                    needsBudget: needsBudget,
                    memory,
                    budget.disk
                )
            else {
                if growth.bytes > 0 {
                    state.reserved[growth.organization, default: 0] += growth.bytes
                }
                return nil
            }
            state.refusals[cause, default: 0] += 1
            return Refusal(cause, growth, memory, budget.disk)
        }
        if let refusal { throw Status(refusal) }
        return growth.bytes > 0 ? Reservation(growth, of: self) : nil
    }
}

extension GrowthAdmission.Readings {
    /// - Parameter needsBudget: whether it must fit without the reserve.
    fileprivate func obstacle(
        to growth: Growth,
        needsBudget: Bool,
        _ memory: ByteBudget,
        _ disk: ByteBudget
    ) -> GrowthAdmission.Cause? {
        let (room, all) = (
            memory.budget.bytes - memory.used.bytes, growth.bytes + growth.spareBytes
        )
        let reserve = BudgetLimits.reserveBytes
        if needsBudget && max(1, growth.bytes) > room || all >= 0 && all > room + reserve {
            return .memoryBudget
        }
        if disk.used.bytes >= disk.budget.bytes + (needsBudget ? 0 : reserve) { return .diskBudget }
        guard needsBudget else { return nil }
        if self.isMemoryLow || self.isPeerMemoryLow { return .nodeMemory }
        return self.isRecordStoreFull ? .recordStore : nil
    }
}

extension Refusal {
    fileprivate init(
        _ cause: GrowthAdmission.Cause,
        _ growth: Growth,
        _ memory: ByteBudget,
        _ disk: ByteBudget
    ) {
        let name = growth.organization
        switch cause {
        case .memoryBudget:
            self.init(
                code: .quotaExceeded,
                message: .memoryBudgetUsed(
                    name,
                    memory.used,
                    memory.budget,
                    ByteSize(max(1, growth.bytes + growth.spareBytes))
                )
            )
        case .diskBudget:
            self.init(code: .quotaExceeded, message: .diskBudgetUsed(name, disk.used, disk.budget))
        case .nodeMemory: self.init(code: .limitExceeded, message: .nodeMemoryLow)
        case .recordStore: self.init(code: .limitExceeded, message: .recordStoreFull)
        }
    }
}
