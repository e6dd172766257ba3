internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import Synchronization

/// Writes so much that a node which is down meanwhile needs a snapshot afterwards.
final class BulkWriter: Sendable {
    private let client: AdministrationClient
    private let environment: EnvironmentID
    private let hasEnded = Atomic(false)

    init(client: AdministrationClient, environment: EnvironmentID) {
        self.client = client
        self.environment = environment
    }

    /// Whether everything is written.
    var isDone: Bool { self.hasEnded.load(ordering: .relaxed) }

    /// Writes `megabytes` MiB to the log, several flags at a time.
    func write(megabytes: Int) async throws {
        guard megabytes > 0 else { return }
        let value = String(
            decoding: repeatElement(UInt8(ascii: "x"), count: DrillRunLimits.bulkValueBytes),
            as: UTF8.self
        )
        let definitionBytes = DrillRunLimits.bulkValueBytes * 3
        let writes = (megabytes << 20) / definitionBytes + 1
        try await withThrowingTaskGroup(of: Void.self) { group in
            for writer in 0..<DrillRunLimits.bulkWritersMax {
                group.addTask {
                    let key = FlagKey("bulk-\(writer)")
                    for number in stride(
                        from: writer,
                        to: writes,
                        by: DrillRunLimits.bulkWritersMax
                    ) {
                        try Task.checkCancellation()
                        let variations = ["a", "b", "c"].map { name in
                            Variation(name: name, value: .string("\(number)\(value)"))
                        }
                        try await self.put(key, variations, isFirst: number == writer)
                    }
                }
            }
            try await group.waitForAll()
        }
        self.hasEnded.store(true, ordering: .relaxed)
    }

    private func put(_ key: FlagKey, _ variations: [Variation], isFirst: Bool) async throws {
        guard isFirst else {
            var patch = FlagPatch()
            patch.variations = variations
            _ = try await self.client.write(.updateFlag(self.environment, key, patch))
            return
        }
        let definition = FlagDefinition(
            key: key,
            enabled: true,
            status: .active,
            rollout: .all,
            variations: variations,
            onVariation: "a",
            offVariation: "b"
        )
        _ = try await self.client.write(.createFlag(self.environment, definition))
    }
}
