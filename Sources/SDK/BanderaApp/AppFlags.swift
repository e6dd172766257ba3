internal import Foundation
public import Observation

/// The flags of an app's user, which a node evaluates and pushes.
///
/// A view that reads a value, `status` or `error` is updated when they change.
@MainActor
@Observable
public final class AppFlags {
    /// The freshness of the values.
    public enum Status: String, Sendable {
        /// There are no values for this user yet.
        case loading
        /// The values are current.
        case ready
        /// There is no connection. Evaluations return the last known values, or defaults.
        case stale
        /// The cluster rejects the token or the context. The values stay.
        case error
    }

    /// A user's values, loaded before the app switches to that user.
    public struct Prefetched: Sendable {
        let context: FlagContext
        let answer: EvaluationReader.Answer
    }

    /// The freshness of the values.
    public private(set) var status = Status.loading
    /// The failure that led to the status.
    public private(set) var error: AppFlagsError?

    private(set) var values = Values()
    let outbox: Outbox
    private var watch: Watch
    private let nodes: Nodes
    private let cache: Cache?
    /// `nil` while the client is paused.
    @ObservationIgnored private var connection: Task<Void, Never>?
    @ObservationIgnored private var isConnecting = false
    @ObservationIgnored private var waiters: [UUID: AsyncStream<Never>.Continuation] = [:]

    /// Loads the user's stored values, and connects in the background.
    public init(_ configuration: Configuration, context: FlagContext = FlagContext()) {
        let nodes = Nodes(configuration)
        self.nodes = nodes
        self.outbox = Outbox(nodes: nodes)
        self.cache = Cache(configuration)
        self.watch = Watch(context, nodes: nodes)
        nodes.newest = self.cache?.newest ?? Newest()
        self.reset(to: self.cache?.load(for: context))
        self.connect()
    }

    deinit { self.connection?.cancel() }

    /// The current user.
    public var context: FlagContext { self.watch.context }

    /// Waits until a node has responded, all nodes have failed, or the task is cancelled.
    @discardableResult
    public func ready() async -> Status {
        while self.isConnecting, !Task.isCancelled {
            let id = UUID()
            let (end, waiter) = AsyncStream<Never>.makeStream()
            self.waiters[id] = waiter
            for await _ in end {}
            self.waiters[id] = nil
        }
        return self.status
    }

    /// Switches to a context, and discards the values of another user immediately.
    ///
    /// If the targeting key and the company stay the same, the values stay until new ones arrive.
    public func identify(_ context: FlagContext) {
        let keeps = self.status != .loading && self.context.user == context.user
        self.change(to: context, values: keeps ? self.values : self.cache?.load(for: context))
    }

    /// Loads another user's values, without changing the current ones.
    public func prefetch(_ context: FlagContext) async throws(AppFlagsError) -> Prefetched {
        let answer = try await self.nodes.evaluate(context, at: self.nodes.configuration.urls)
        return Prefetched(context: context, answer: answer)
    }

    /// Switches the user and the values in one step, so that no view shows defaults in between.
    ///
    /// If a newer change has arrived since the prefetch, only the context is used.
    public func identify(_ prefetched: Prefetched) {
        guard prefetched.answer.revision >= self.nodes.newest.pushed else {
            return self.identify(prefetched.context)
        }
        self.change(to: prefetched.context, values: prefetched.answer.values)
    }

    /// Disconnects and starts to send the remaining usage, when the app enters the background.
    public func pause() {
        guard let connection = self.connection else { return }
        connection.cancel()
        self.connection = nil
        self.outbox.isPaused = true
        if self.status == .ready { self.set(.stale) }
        self.settle()
        Task { [outbox = self.outbox] in await outbox.flush() }
    }

    /// Connects to the nearest node now, after a pause or a change of the network.
    public func resume() {
        self.nodes.current = nil
        self.outbox.isPaused = false
        self.connect()
    }

    /// Waits until the values are stored, and the usage is sent or all nodes have failed.
    public func flush() async {
        await self.outbox.flush()
        await self.cache?.flush()
    }

    private func change(to context: FlagContext, values: Values?) {
        guard context.body() != self.context.body() else { return }
        self.watch = Watch(context, nodes: self.nodes)
        self.outbox.seal()
        self.save(values)
        self.reset(to: values)
        if self.connection != nil { self.connect() }
    }

    private func reset(to values: Values?) {
        self.set(values == nil ? .loading : .stale, values: values ?? Values())
    }

    private func save(_ values: Values?) {
        self.cache?.save(values, for: self.context, newest: self.nodes.newest)
    }

    private func connect() {
        self.connection?.cancel()
        self.isConnecting = true
        self.connection = Task { [weak self, watch = self.watch] in
            await watch.run { self?.receive($0) }
        }
    }

    private func receive(_ update: Watch.Update) {
        switch update {
        case .current(let values):
            self.save(values)
            self.set(.ready, values: values)
        case .failed(let error, let values):
            if error.isRejection { self.save(nil) } else if let values { self.save(values) }
            let status: Status = error.isRejection ? .error : .stale
            // Observers hear of an outage once, however its messages vary.
            let known = status == self.status ? self.error : nil
            self.set(status, values: values, error: known ?? error)
        }
        self.settle()
    }

    private func set(_ status: Status, values: Values? = nil, error: AppFlagsError? = nil) {
        if let values, values != self.values { self.values = values }
        if status != self.status { self.status = status }
        if error != self.error { self.error = error }
    }

    private func settle() {
        self.isConnecting = false
        for waiter in self.waiters.values { waiter.finish() }
    }
}
