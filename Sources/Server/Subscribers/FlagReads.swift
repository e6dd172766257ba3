package import BanderaClientProtocol
package import FlagStore
package import Flags
package import Service
internal import Synchronization

/// The flags that applications have read through this node, and their failed evaluations; all its loops share it.
package final class FlagReads: Sendable {
    private struct Key: Hashable {
        var flag: String
        var application: String
        let error: EvaluationErrorCode?

        /// 1 for a failure.
        var kind: Int { self.error == nil ? 0 : 1 }
    }

    private struct Table {
        var rows: [Key: (count: UInt64, readAt: Timestamp)] = [:]
        var failureCount = 0
    }

    private struct State {
        var tables: [EnvironmentID: Table] = [:]
        /// For reads and for failures, so that neither takes the room of the other.
        var budgets = Array(
            repeating: RowBudget(
                perOrganization: SubscriberLimits.readsMax,
                total: SubscriberLimits.readsTotalMax
            ),
            count: 2
        )
        var failures: [EvaluationErrorCode: UInt64] = [:]
        /// Two generations of the reports that were counted.
        var reports: (new: Set<UInt64>, old: Set<UInt64>) = ([], [])

        mutating func add(
            _ count: UInt64,
            to key: Key,
            in environment: EnvironmentID,
            now: Timestamp
        ) {
            guard count > 0 else { return }
            var key = key
            if let error = key.error {
                self.failures[error] = self.failures[error, default: 0].addingCapped(count)
                if self.tables[environment]?.rows[key] == nil,
                    self.tables[environment]?.failureCount ?? 0 >= SubscriberLimits.failuresMax
                {
                    (key.flag, key.application) = (UsageRow.others, UsageRow.others)
                }
            }
            let old = self.tables[environment]?.rows[key]
            if old == nil {
                guard self.budgets[key.kind].add(1, for: environment) else { return }
                self.tables[environment, default: Table()].failureCount += key.kind
            }
            self.tables[environment]?.rows[key] = (count.addingCapped(old?.count ?? 0), now)
        }

        mutating func isRepeated(_ report: UsageReport) -> Bool {
            guard report.client != 0 else { return false }
            if self.reports.new.count >= SubscriberLimits.recentReportsMax {
                self.reports = ([], self.reports.new)
            }
            let id = report.client &+ report.number &* 0x9E37_79B9_7F4A_7C15
            return self.reports.old.contains(id) || !self.reports.new.insert(id).inserted
        }
    }

    private let state = Mutex(State())

    package init() {}

    /// Notes the evaluations in an SDK's report.
    package func add(_ report: UsageReport, from caller: Caller, _ store: FlagStore, now: Timestamp)
    {
        guard let view = store.view(of: report.environment) else { return }
        // Anybody can have the token of a web page, so no text that comes with it is kept.
        let isPublic = caller.authority.role == .clientSDK
        let application =
            isPublic || report.application.isEmpty
            ? caller.applicationName : report.application.bounded
        var counts: [FlagKey: UInt64] = [:]
        for entry in report.entries where !entry.key.variation.isEmpty {
            counts[entry.key.flag] = entry.counts.evaluations.addingCapped(
                counts[entry.key.flag] ?? 0
            )
        }
        for unit in report.units where report.countsUnits {
            for event in unit.events + unit.counts
            where event.name == BuiltInEvent.evaluation.rawValue {
                counts[FlagKey(event.flag)] = event.count.addingCapped(
                    counts[FlagKey(event.flag)] ?? 0
                )
            }
        }
        var rows = counts.filter { view.compiledFlag($0.key) != nil }.map {
            (Key(flag: $0.key.rawValue, application: application, error: nil), $0.value)
        }
        for failure in report.failures where !isPublic {
            let code = EvaluationErrorCode(rawValue: failure.code) ?? .general
            rows.append(
                (
                    Key(flag: failure.flag.bounded, application: application, error: code),
                    failure.count
                )
            )
        }
        guard !rows.isEmpty else { return }
        self.state.withLock { state in
            guard !state.isRepeated(report) else { return }
            for (key, count) in rows { state.add(count, to: key, in: report.environment, now: now) }
        }
    }

    /// Notes evaluations that a server has made for an application.
    package func add(
        _ served: [ServedEvaluation],
        in environment: EnvironmentID,
        by caller: Caller,
        now: Timestamp
    ) {
        let application = (caller.token ?? caller.applicationName).bounded
        var next = 0
        while next < served.count {
            let (flag, cause) = (served[next].flag, served[next].error)
            var count: UInt64 = 0
            while next < served.count, served[next].flag == flag, served[next].error == cause {
                count += UInt64(served[next].count)
                next += 1
            }
            let error = cause.isEmpty ? nil : EvaluationErrorCode(rawValue: cause)
            guard caller.authority.role != .clientSDK || error != .flagNotFound else { continue }
            let key = Key(flag: flag.bounded, application: application, error: error)
            self.state.withLock { $0.add(count, to: key, in: environment, now: now) }
        }
    }

    /// The failed evaluations of all environments since the node has started.
    var failures: [EvaluationErrorCode: UInt64] { self.state.withLock { $0.failures } }

    package func reads(for request: FlagReadsRequest) -> [FlagRead] {
        self.state.withLock { $0.tables[request.environment]?.rows ?? [:] }
            .filter { request.flag.isEmpty ? $0.key.error != nil : $0.key.flag == request.flag }
            .map {
                FlagRead(
                    flag: $0.flag,
                    application: $0.application,
                    error: $0.error?.rawValue ?? "",
                    count: $1.count,
                    readAt: $1.readAt
                )
            }
            .merged
    }

    /// Forgets old reads, and those of removed environments.
    package func expire(in store: FlagStore, now: Timestamp) {
        for environment in self.state.withLock({ Array($0.tables.keys) }) {
            let exists = store.hasEnvironment(environment)
            self.state.withLock { state in
                let old = (state.tables[environment]?.rows ?? [:]).filter {
                    !exists
                        || now.milliseconds(since: $0.value.readAt)
                            > SubscriberLimits.readMemoryMilliseconds
                }
                for key in old.keys {
                    state.tables[environment]?.rows[key] = nil
                    state.tables[environment]?.failureCount -= key.kind
                    state.budgets[key.kind].add(-1, for: environment)
                }
                if state.tables[environment]?.rows.isEmpty == true {
                    state.tables[environment] = nil
                }
            }
        }
    }
}

extension [FlagRead] {
    /// The latest rows in the order of a list, with those of several nodes added up.
    var merged: [FlagRead] {
        let sums = Dictionary(self.map { ([$0.flag, $0.application, $0.error], $0) }) {
            first,
            second in
            var sum = first.readAt > second.readAt ? first : second
            sum.count = first.count.addingCapped(second.count)
            return sum
        }
        return sums.values.sorted { $0.readAt > $1.readAt }.prefix(SubscriberLimits.listedReadsMax)
            .sorted { ($0.flag, $0.application, $0.error) < ($1.flag, $1.application, $1.error) }
    }
}
