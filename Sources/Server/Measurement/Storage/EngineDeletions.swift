internal import BanderaClientProtocol
internal import Events
internal import FlagStore
internal import Flags
internal import Logging
internal import Service

/// Deletes erased, expired and abandoned events in the engine, and repeats each deletion until the rows are gone.
struct EngineDeletions {
    private struct Attempt {
        let since: Duration
        var next = Duration.zero
        var problem: String?
    }

    /// The age at which an unfinished deletion needs an operator.
    private static let patience = Duration.seconds(300)
    private static let retryIntervalMax = Duration.seconds(30)
    private static let sweepInterval = Duration.seconds(3_600)

    private let events: EventService
    private let engine: any EventEngine
    private let host: any FeatureHost
    private var attempts: [Deletion: Attempt] = [:]
    /// By stream, since when it has had unfinished deletions.
    private var waiting: [UInt64: Duration] = [:]
    private var unknown: [UnknownStream] = []
    private var nextSweep = Duration.zero

    init(events: EventService, engine: any EventEngine, host: any FeatureHost) {
        (self.events, self.engine, self.host) = (events, engine, host)
    }

    private var uptime: Duration { self.host.runtime.uptime }

    /// Works until the task is cancelled.
    consuming func run() async {
        while !Task.isCancelled, let store = try? await self.host.state() {
            let (start, now) = (self.uptime, self.host.now)
            var due =
                (try? await self.events.keeper.withFile(following: store) {
                    $0.deletions($1, now: now)
                }) ?? []
            due += await self.abandoned(in: store)
            let (current, streams) = (Set(due), Set(due.map(\.stream)))
            self.attempts = self.attempts.filter { current.contains($0.key) }
            self.waiting = self.waiting.filter { streams.contains($0.key) }
            // A new erasure does not wait for the expiry of all environments.
            let turn = { [attempts = self.attempts] (deletion: Deletion) in
                attempts[deletion]?.next ?? start - .seconds(60)
            }
            for deletion in due.filter({ turn($0) <= start }).sorted(by: { turn($0) < turn($1) }) {
                await self.perform(deletion, store)
                if self.uptime - start > EventService.interval * 5 { break }
            }
            let late = self.waiting.filter { start - $1 > Self.patience }.keys.min().map {
                "rows of the stream \($0) are not deleted yet; in ClickHouse, see system.mutations"
            }
            self.events.warn(
                [.deletions: self.attempts.values.compactMap(\.problem).min() ?? late],
                of: .deletions,
                on: self.host
            )
            try? await self.host.runtime.sleep(for: EventService.interval)
        }
    }

    private mutating func perform(_ deletion: Deletion, _ store: FlagStore) async {
        var attempt = self.attempts[deletion] ?? Attempt(since: self.uptime)
        let engine = self.engine
        do throws(EventError) {
            if try await self.events.deletion.attempt({ try engine.perform(deletion) }),
                try await self.events.keeper.withFile(
                    following: store,
                    { file, _ in try file.finish(deletion) }
                ) != false
            {
                (self.attempts[deletion], self.waiting[deletion.stream]) = (nil, nil)
                guard let index = self.unknown.firstIndex(where: { $0.deletion == deletion }) else {
                    return
                }
                let stream = self.unknown.remove(at: index)
                return self.host.node.logger.notice(
                    "deleted events that no environment reads",
                    metadata: ["stream": "\(stream.id)", "organization": "\(stream.organization)"]
                )
            }
            attempt.problem = nil
        } catch {
            // The first failure is usually an outage, which the delivery reports.
            attempt.problem = self.attempts[deletion] == nil ? nil : error.message
        }
        attempt.next = self.uptime + min((self.uptime - attempt.since) / 4, Self.retryIntervalMax)
        self.attempts[deletion] = attempt
        self.waiting[deletion.stream] = self.waiting[deletion.stream] ?? attempt.since
    }

    /// The deletions of streams that the engine has, and that no environment reads.
    ///
    /// They can be another cluster's. So one goes only if this node has seen it end, or if a restore has made the
    /// cluster forget it and its organization then erases somebody: without its key, nobody can tell whose rows it has.
    private mutating func abandoned(in store: FlagStore) async -> [Deletion] {
        let (keeper, engine) = (self.events.keeper, self.engine)
        let isDue = try? await keeper.withFile(following: store) { file, _ in file.takeSweep() }
        if isDue == true || self.uptime >= self.nextSweep {
            let known =
                (try? await keeper.withFile(following: store) { Array($1.streams.keys) }) ?? []
            let found = try? await self.events.deletion.attempt {
                try engine.streams(besides: known)
            }
            self.unknown = found ?? self.unknown
            self.nextSweep =
                self.uptime + (found == nil ? Self.retryIntervalMax : Self.sweepInterval)
        }
        var forgotten: [UnknownStream] = []
        defer {
            let names = forgotten.prefix(20).map { "\($0.id) (\($0.organization))" }.joined(
                separator: ", "
            )
            self.events.warn(
                [
                    .unknownEvents: names.isEmpty
                        ? nil
                        : "the backup lacked these streams of feature_usage: \(names); export their rows if you need them, and delete them"
                ],
                of: .sweep,
                on: self.host
            )
        }
        guard !self.unknown.isEmpty, let isLeading = try? await self.host.nodes().isLeading,
            let store = try? await self.host.state()
        else { return [] }
        self.unknown.removeAll { stream in
            store.keptStreams(of: stream.organization).contains { $0.id == stream.id }
        }
        var doomed =
            (try? await keeper.withFile(following: store) { [unknown = self.unknown] file, _ in
                try unknown.filter { try file.hasEnded($0.id) }
            }) ?? []
        if isLeading, let restore = store.cluster.recoveries.last {
            forgotten = self.unknown.filter { $0.newest < restore.time }
            doomed += forgotten.filter {
                store.resource(EventKind.erasure, $0.organization, of: $0.organization)?.revision
                    ?? .zero > restore.resumed
            }
            if !forgotten.isEmpty {
                self.nextSweep = min(self.nextSweep, self.uptime + Self.retryIntervalMax)
            }
        }
        return doomed.map(\.deletion)
    }
}
