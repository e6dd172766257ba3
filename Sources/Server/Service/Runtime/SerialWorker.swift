internal import Synchronization

/// A thread that works through items in order, taking at each turn everything that has gathered.
///
/// That is what makes one fdatasync or one transaction carry many: whatever arrives while the last
/// batch is being written goes together into the next one.
package final class SerialWorker<Item: Sendable>: Sendable {
    private struct State {
        var items: [Item] = []
        var isRunning = false
        var isStopped = false
        var pings: [@Sendable () -> Void] = []
    }

    private let state = Mutex(State())
    private let pool: any ThreadPool
    private let work: @Sendable ([Item]) -> Void

    /// - Parameter work: called on the thread, never twice at once.
    package init(on runtime: any Runtime, work: @escaping @Sendable ([Item]) -> Void) {
        self.work = work
        self.pool = runtime.makePool(threads: 1)
    }

    /// Whether it will be worked through: not once the worker was stopped.
    @discardableResult
    package func submit(_ item: Item) -> Bool {
        let mustStart = self.state.withLock { state -> Bool? in
            guard !state.isStopped else { return nil }
            state.items.append(item)
            defer { state.isRunning = true }
            return !state.isRunning
        }
        guard mustStart == true else { return mustStart != nil }
        self.pool.submit { isActive in if isActive { self.run() } }
        return true
    }

    /// Calls `answer` when the thread can take new items: at once, or after its current batch.
    package func ping(_ answer: @escaping @Sendable () -> Void) {
        let isBusy = self.state.withLock { state in
            if state.isRunning { state.pings.append(answer) }
            return state.isRunning
        }
        if !isBusy { answer() }
    }

    /// Finishes what was submitted and ends the thread.
    ///
    /// Later submissions are dropped.
    package func stop() async {
        self.state.withLock { $0.isStopped = true }
        await self.pool.drain()
    }

    private func run() {
        while true {
            let (items, pings) = self.state.withLock { state in
                let items = state.items
                state.items = []
                if items.isEmpty { state.isRunning = false }
                return (items, exchange(&state.pings, with: []))
            }
            for answer in pings { answer() }
            guard !items.isEmpty else { return }
            self.work(items)
        }
    }
}

/// A thread that runs jobs in order.
package typealias JobThread = SerialWorker<@Sendable () -> Void>

extension JobThread {
    package convenience init(on runtime: any Runtime) {
        self.init(on: runtime) { jobs in
            for job in jobs { job() }
        }
    }

    /// Takes values away, and frees them on this thread.
    package func release<Value: Sendable>(_ values: inout [Value]) {
        let box = Box(exchange(&values, with: []))
        self.submit { box.values.withLock { $0 = [] } }
    }
}

/// The only owner of some values, whoever lets go of it last.
private final class Box<Value: Sendable>: Sendable {
    let values: Mutex<[Value]>

    init(_ values: consuming [Value]) { self.values = Mutex(values) }
}
