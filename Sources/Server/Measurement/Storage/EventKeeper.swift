internal import BanderaClientProtocol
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
        /// By stream, the lost events that the file could not count yet.
        var uncounted: [UInt64: (stream: KeptStream, lost: UInt64)] = [:]
    }

    let settings: EventSettings
    let folder: String
    let metrics: Mutex<EventMetrics>
    /// A revision of the list of event files that has this node.
    let listedAt = Mutex<Revision?>(nil)
    let departure = Departure()
    private let runtime: any Runtime
    private let now: @Sendable () -> Timestamp
    private let freeBytes: @Sendable () -> UInt64
    private let logger: Logger
    private let disk = Mutex(Disk())
    /// By ticket, the events that are not on the disk, until their sender is told.
    private let dropped = Mutex([UInt64: UInt64]())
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
        self.runtime = runtime
        self.metrics = Mutex(EventMetrics(caughtUp: runtime.uptime))
        self.logger = logger
        self.now = now
        self.freeBytes = freeBytes
        let worker = SerialWorker<Job>(on: runtime) { [weak self] in self?.work($0) }
        self.worker.withLock { $0 = worker }
    }

    /// The state that the node tells the others.
    package var vitals: Vitals.Events {
        let metrics = self.metrics.withLock { $0 }
        let warning =
            metrics.engineProblem == nil
            ? EngineWarning.allCases.first(where: metrics.warnings.values.flatMap(\.keys).contains)
            : nil
        return Vitals.Events(
            storage: self.settings.storage.rawValue,
            isFileFailing: metrics.diskProblem != nil,
            isEngineFailing: metrics.engineProblem != nil,
            engineWarning: warning?.rawValue ?? ""
        )
    }

    func addMetrics(to text: inout PrometheusText) {
        self.metrics.withLock { $0 }.add(
            to: &text,
            hasEngine: self.settings.engine != nil,
            uptime: self.runtime.uptime
        )
    }

    /// Whether more events may wait for the disk.
    var hasRoom: Bool { self.queuedBytes.load(ordering: .relaxed) < EventLimits.queuedBytesMax }

    /// Whether the disk can take more events.
    var hasSpace: Bool { self.freeBytes() >= EventLimits.freeBytesMin }

    /// Whether the node is being removed, and takes no reports with raw events.
    var isLeaving: Bool { self.departure.isUnderWay(at: self.runtime.uptime) }

    var hasSettledForLeaving: Bool { self.departure.hasSettled(at: self.runtime.uptime) }

    func leave() { self.departure.begin(at: self.runtime.uptime) }

    func admitReport() -> Departure.Admission? { self.departure.admit(at: self.runtime.uptime) }

    /// The events of a ticket that did not reach the disk; ask once, after its writes.
    func takeDropped(of ticket: UInt64) -> UInt64 {
        self.dropped.withLock { $0.removeValue(forKey: ticket) } ?? 0
    }

    /// Queues changes; without room, their events count as lost.
    func submit(_ changes: [EventChange]) {
        guard !changes.isEmpty else { return }
        let taken = self.hasRoom ? changes : changes.map(\.shed)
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
        guard let result = await self.result(of: { self.attempt(following: store, use) })
        else { throw EventError("the node stops") }
        return try result.get()
    }

    /// Whether no event has ever been kept here, and none is on its way to the disk.
    func isUnused() async -> Bool {
        guard !self.departure.hasReports, !EventFile.exists(in: self.folder) else { return false }
        return await self.result { EventFile.exists(in: self.folder) } == false
    }

    /// Finishes what was queued.
    func stop() async {
        await self.worker.withLock { $0 }?.stop()
        self.disk.withLock { $0.file = nil }
    }

    /// Runs `job` on the worker after all queued changes; `nil` if the node stops.
    private func result<Found: Sendable>(of job: @escaping @Sendable () -> Found) async -> Found? {
        await withCheckedContinuation { (done: CheckedContinuation<Found?, Never>) in
            if !self.submit(.run { done.resume(returning: job()) }) { done.resume(returning: nil) }
        }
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
        if !changes.isEmpty { self.write(changes) }
        for case .run(let job) in jobs { job() }
    }

    private func write(_ changes: [EventChange]) {
        let (hasSpace, now) = (self.hasSpace, self.now())
        let result = self.attempt(following: nil) { file, policies in
            try file.apply(changes, policies, hasRoom: hasSpace, now: now)
        }
        var dropped = (try? result.get()) ?? [:]
        if case .failure = result {
            for case .append(let stream, let rows, let lost, let ticket) in changes {
                if let ticket { dropped[ticket.number] = rows.eventCount }
                self.metrics.withLock { $0.losses[.disk, default: 0] &+= rows.eventCount }
                self.disk.withLock {
                    $0.uncounted[stream.id, default: (stream, 0)].lost &+= lost &+ rows.eventCount
                }
            }
        }
        self.dropped.withLock { [dropped] in $0.merge(dropped) { $1 } }
    }

    private func report(_ problem: String?) {
        guard self.metrics.withLock({ exchange(&$0.diskProblem, with: problem) }) != problem,
            let problem
        else { return }
        self.logger.error("cannot keep raw events", metadata: ["error": "\(problem)"])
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
                if !disk.uncounted.isEmpty {
                    try file.apply(
                        disk.uncounted.values.map { .append($0.stream, [], lost: $0.lost) },
                        disk.policies,
                        hasRoom: true,
                        now: self.now()
                    )
                    // The metrics have them already.
                    (disk.uncounted, file.losses) = ([:], [:])
                }
                let found = try use(file, disk.policies)
                let losses = exchange(&file.losses, with: [:])
                let bytes = file.bytes
                let backlog = file.backlog
                self.metrics.withLock {
                    $0.losses.merge(losses, uniquingKeysWith: &+)
                    $0.bytes = bytes
                    $0.backlog = backlog
                }
                self.report(
                    disk.policies.streams.isEmpty || self.hasSpace
                        ? nil
                        : "less than \(EventLimits.freeBytesMin >> 20) MiB of the disk is free"
                )
                return .success(found)
            } catch {
                let error = EventError(wrapping: error)
                disk.file = nil
                disk.isDamaged = error == .damaged
                self.report(error.message)
                return .failure(error)
            }
        }
    }
}
