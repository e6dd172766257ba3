package import Events
internal import FlagStore
package import Flags
package import Logging
package import PeerProtocol
package import Service
internal import Synchronization

/// Writes a node's raw events on a thread of their own.
///
/// A failure of the file loses events, which is counted; it never stops the node.
package final class EventKeeper: Sendable {
    private enum Job {
        case change([EventChange], bytes: Int)
        /// Runs once all earlier changes are durable.
        case run(@Sendable () -> Void)
    }

    /// Only the thread uses it.
    private struct Disk {
        /// `nil` until an environment keeps events, and after a failure.
        var file: EventFile?
        var policies = EventPolicies()
        /// Until a restart, since nobody could read or erase what is added.
        var isDamaged = false
    }

    let settings: EventSettings
    let folder: String
    let metrics = Mutex(EventMetrics())
    private let now: @Sendable () -> Timestamp
    private let freeBytes: @Sendable () -> UInt64
    private let logger: Logger
    private let disk = Mutex(Disk())
    private let queuedBytes = Atomic(0)
    private let worker = Mutex<SerialWorker<Job>?>(nil)

    /// - Parameter freeBytes: measures the space that the disk of `folder` has left.
    package init(
        _ settings: EventSettings,
        in folder: String,
        on runtime: any Runtime,
        logger: Logger,
        now: @escaping @Sendable () -> Timestamp,
        freeBytes: @escaping @Sendable () -> UInt64
    ) {
        self.settings = settings
        self.folder = folder
        self.logger = logger
        self.now = now
        self.freeBytes = freeBytes
        let worker = SerialWorker<Job>(on: runtime) { [weak self] in self?.work($0) }
        self.worker.withLock { $0 = worker }
    }

    /// The state that the node tells the others.
    package var vitals: Vitals.Events {
        self.metrics.withLock {
            Vitals.Events(
                storage: self.settings.storage.rawValue,
                isFileFailing: $0.diskProblem != nil,
                isEngineFailing: $0.engineProblem != nil
            )
        }
    }

    /// Whether more events may wait for the disk.
    var hasRoom: Bool { self.queuedBytes.load(ordering: .relaxed) < EventLimits.queuedBytesMax }

    /// Queues changes; without room, their events count as lost.
    func submit(_ changes: [EventChange]) {
        guard !changes.isEmpty else { return }
        let taken = self.hasRoom ? changes : changes.map(\.withoutRows)
        let bytes = taken.reduce(0) { $0 + $1.size }
        self.queuedBytes.add(bytes, ordering: .relaxed)
        self.submit(.change(taken, bytes: bytes))
    }

    /// Runs `proceed` once all queued changes are durable; at once if the node stops.
    func afterWrites(_ proceed: @escaping @Sendable () -> Void) {
        if !self.submit(.run(proceed)) { proceed() }
    }

    /// Uses the file after all queued changes; `nil` if no environment has ever kept events here.
    @discardableResult
    func withFile<Found: Sendable>(
        following store: FlagStore,
        _ use: @escaping @Sendable (EventFile, EventPolicies) throws -> Found
    ) async throws(EventError) -> Found? {
        try await withCheckedContinuation {
            (done: CheckedContinuation<Result<Found?, EventError>, Never>) in
            let job = Job.run { done.resume(returning: self.attempt(following: store, use)) }
            if !self.submit(job) { done.resume(returning: .failure(EventError("the node stops"))) }
        }.get()
    }

    /// Finishes what was queued.
    func stop() async {
        await self.worker.withLock { $0 }?.stop()
        self.disk.withLock { $0.file = nil }
    }

    @discardableResult
    private func submit(_ job: Job) -> Bool { self.worker.withLock { $0 }?.submit(job) ?? false }

    /// Writes all changes in one transaction, and then runs the other jobs.
    private func work(_ jobs: [Job]) {
        var changes: [EventChange] = []
        for case .change(let more, let bytes) in jobs {
            changes += more
            self.queuedBytes.subtract(bytes, ordering: .relaxed)
        }
        if !changes.isEmpty {
            let hasRoom = self.freeBytes() >= EventLimits.freeBytesMin
            let now = self.now()
            let result = self.attempt(following: nil) { [changes] file, policies in
                try file.apply(changes, policies, hasRoom: hasRoom, now: now)
            }
            if case .failure = result {
                self.metrics.withLock {
                    $0.losses[.disk, default: 0] &+= changes.reduce(0) { $0 &+ $1.eventCount }
                }
            }
        }
        for case .run(let job) in jobs { job() }
    }

    /// Opens the file if it is needed; changes, which come without a store, always need it.
    private func attempt<Found: Sendable>(
        following store: FlagStore?,
        _ use: @Sendable (EventFile, EventPolicies) throws -> Found
    ) -> Result<Found?, EventError> {
        self.disk.withLock { disk in
            if let store { disk.policies.update(from: store) }
            do {
                guard !disk.isDamaged else { throw EventError.damaged }
                if disk.file == nil,
                    store == nil || !disk.policies.streams.isEmpty
                        || EventFile.exists(in: self.folder)
                {
                    disk.file = try EventFile(
                        in: self.folder,
                        quotas: self.settings.quotas,
                        hasEngine: self.settings.engine != nil,
                        now: self.now()
                    )
                    if disk.file?.isNew == true {
                        self.logger.notice("began an empty file of raw events")
                    }
                }
                guard let file = disk.file else { return .success(nil) }
                let found = try use(file, disk.policies)
                let losses = exchange(&file.losses, with: [:])
                let bytes = file.bytes
                let backlog = file.backlog
                self.metrics.withLock {
                    $0.losses.merge(losses, uniquingKeysWith: &+)
                    $0.bytes = bytes
                    $0.backlog = backlog
                    $0.diskProblem = nil
                }
                return .success(found)
            } catch {
                let error = EventError(wrapping: error)
                disk.file = nil
                disk.isDamaged = error == .damaged
                if self.metrics.withLock({ exchange(&$0.diskProblem, with: error.message) })
                    != error.message
                {
                    self.logger.error(
                        "cannot keep raw events",
                        metadata: ["error": "\(error.message)"]
                    )
                }
                return .failure(error)
            }
        }
    }
}
