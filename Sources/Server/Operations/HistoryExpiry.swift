internal import BanderaClientProtocol
internal import BanderaUsage
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Logging
internal import Service

/// Prunes the history that is older than the cluster's retention, while this node leads.
struct HistoryExpiry {
    private static let interval = Duration.seconds(60)

    let host: any FeatureHost

    /// Works until the task is cancelled.
    func run() async {
        // The search reads the whole history, so it runs once for each day that expires.
        var finished: Timestamp?
        while (try? await self.host.runtime.sleep(for: Self.interval)) != nil {
            guard let store = try? await self.host.state(), let end = self.end(in: store),
                end != finished, (try? await self.host.nodes().isLeading) == true
            else { continue }
            var isComplete = true
            for organization in [""] + store.organizations.map(\.id) {
                // After a failure, the next round continues.
                if (try? await self.prune(organization, before: end)) == nil { isComplete = false }
            }
            if isComplete { finished = end }
        }
    }

    /// The start of the oldest day that is kept; `nil` if all history is kept.
    private func end(in store: FlagStore) -> Timestamp? {
        let days = store.cluster.retention.setting.historyDays
        return days == 0 ? nil : UsageResolution.day.start(days, before: self.host.now)
    }

    private func prune(_ organization: String, before end: Timestamp) async throws {
        var isVerified = false
        while let last = try await self.read({ try $0.lastChange(of: organization, before: end) }) {
            // Pruning must not remove the evidence of an alteration.
            if !isVerified,
                let row = try await self.read({ try $0.verifyHistory(organization).firstBad })
            {
                return self.host.node.logger.error(
                    "cannot prune a history that was altered: run 'bandera history verify'",
                    metadata: ["organization": "\(organization)", "row": "\(row)"]
                )
            }
            isVerified = true
            // An operator may have changed the retention meanwhile.
            guard self.end(in: try await self.host.state()) == end else {
                throw CancellationError()
            }
            let step = TenancyCommand(kind: .pruneHistory(organization, last))
            try await self.host.commit(WriteRequest(command: .tenancy(step), reason: "retention"))
                .get()
        }
    }

    /// Reads the history, with all steps that were committed.
    private func read<Found: Sendable>(
        _ find: @escaping @Sendable (Ledger) throws -> Found
    ) async throws -> Found {
        guard let found = await self.host.readHistory(of: try await self.host.state(), find) else {
            throw CancellationError()
        }
        return found
    }
}
