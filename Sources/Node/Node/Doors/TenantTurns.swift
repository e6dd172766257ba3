internal import Synchronization

/// Lets each organization do a few things at once; the others wait in order.
final class TenantTurns: Sendable {
    private struct Line {
        var running = 0
        var waiting: [CheckedContinuation<Void, Never>] = []
    }

    private let lines = Mutex<[String: Line]>([:])
    private let atOnce: Int

    init(atOnce: Int) { self.atOnce = atOnce }

    /// Runs `work` in the organization's next turn.
    func take<Found, Failure>(
        of organization: String,
        _ work: () async throws(Failure) -> Found
    ) async throws(Failure) -> Found {
        await withCheckedContinuation { turn in
            self.advance(organization) { $0.waiting.append(turn) }
        }
        defer { self.advance(organization) { $0.running -= 1 } }
        return try await work()
    }

    /// Changes a line, and starts its first waiter if there is room.
    private func advance(_ organization: String, _ change: (inout Line) -> Void) {
        let next = self.lines.withLock { lines -> CheckedContinuation<Void, Never>? in
            var line = lines.removeValue(forKey: organization) ?? Line()
            change(&line)
            defer { if line.running > 0 { lines[organization] = line } }
            guard line.running < self.atOnce, !line.waiting.isEmpty else { return nil }
            line.running += 1
            return line.waiting.removeFirst()
        }
        next?.resume()
    }
}
