internal import Foundation

/// Collects usage in reports, and repeats each until a node responds.
@MainActor
final class Outbox {
    private let nodes: Nodes
    private var reports: [UsageReport] = []
    private var interval = Limits.firstReport
    private var timer: Task<Void, any Error>?
    private var sender: Task<Bool, Never>?
    private var isRetry = false

    var isPaused = false {
        didSet { self.schedule() }
    }

    init(nodes: Nodes) { self.nodes = nodes }

    /// Adds to the open report, and returns false if there is no room.
    @discardableResult
    func record(for context: FlagContext, _ change: (inout UsageReport) -> Void) -> Bool {
        guard self.nodes.configuration.reportsUsage else { return false }
        if self.reports.last?.isOpen != true {
            guard self.reports.count < Limits.reportsMax else { return false }
            self.reports.append(.init(context: context, id: .random(in: 1...1 << 52), start: .now))
        }
        change(&self.reports[self.reports.count - 1])
        self.schedule()
        return true
    }

    /// Ends the open report, before the context changes.
    func seal() {
        if let last = self.reports.indices.last { self.reports[last].isSealed = true }
    }

    func flush() async {
        // A sender that already runs may not cover the latest usage.
        if await self.sender?.value == false { return }
        let sender = self.sender ?? Task { await self.send() }
        self.sender = sender
        _ = await sender.value
    }

    /// While the oldest report fails, new usage accumulates in the open one.
    private func send() async -> Bool {
        defer {
            self.sender = nil
            self.schedule()
        }
        for _ in self.reports.indices {
            self.reports[0].isSealed = true
            do {
                try await self.nodes.send(self.reports[0], isRetry: self.isRetry)
            } catch {
                self.isRetry = true
                guard error.isRejection else { return false }
            }
            self.isRetry = false
            self.reports.removeFirst()
        }
        return true
    }

    private func schedule() {
        guard !self.isPaused, self.timer == nil, !self.reports.isEmpty else { return }
        self.timer = Task { [weak self, interval = self.interval] in
            try await Task.sleep(for: interval)
            guard let self else { return }
            self.timer = nil
            if !self.isPaused, self.sender == nil { await self.flush() }
        }
        self.interval = Limits.reportInterval
    }
}
