internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Ledger
internal import NIOCore
internal import Panel
internal import Service
internal import TimeZones

/// Connects the task of one panel request with the client loop that received it.
struct PanelBridge: PanelBackend {
    let bound: NIOLoopBound<(loop: ClientLoop, web: WebCall)>
    let surroundings: ClientLoop.Surroundings
    /// Whether the audit log counts each call.
    var countsReads = false

    init(_ loop: ClientLoop, _ web: WebCall) {
        self.bound = NIOLoopBound((loop, web), eventLoop: loop.eventLoop)
        self.surroundings = loop.surroundings
    }

    private func onLoop<Found: Sendable>(
        _ act: @escaping @Sendable (ClientLoop, WebCall) -> Found
    ) async -> Found {
        await withCheckedContinuation { continuation in
            self.bound.eventLoop.execute {
                continuation.resume(returning: act(self.bound.value.loop, self.bound.value.web))
            }
        }
    }

    var access: AccessPolicy { self.surroundings.access }

    func state() async -> PanelState {
        await self.onLoop { loop, _ in
            loop.collect()
            return PanelState(store: loop.store, now: loop.now, isBehind: loop.isBehind)
        }
    }

    func admit(_ caller: Caller, isLive: Bool) async throws(Status) {
        let share = ClientLoop.PanelShare(
            organization: caller.authority.organization,
            isLive: isLive
        )
        guard await self.onLoop({ $0.admit($1, to: share) }) else {
            throw Status(
                code: .unavailable,
                message: "this organization has too many pages open on this node; try again",
                detail: ErrorDetail(reason: "OVERLOADED")
            )
        }
    }

    func authorize(_ call: MethodCall, by caller: Caller, in store: FlagStore) throws(Status) {
        do {
            try self.access.check(caller, makes: call, in: store)
        } catch {
            self.countDenied(
                type(of: call.request).method,
                of: call.namedOrganization,
                to: caller,
                in: store
            )
            throw error
        }
        if let read = caller.read(by: call, at: store.cluster.format) {
            self.surroundings.usage.read(read)
        }
    }

    func countDenied(
        _ method: ClientMethod,
        of organization: String,
        to caller: Caller,
        in store: FlagStore
    ) {
        self.surroundings.usage.denied(
            caller.counted(method.rawValue, of: organization, at: store.cluster.format)
        )
    }

    func call(
        _ method: ClientMethod,
        _ request: [UInt8],
        as credentials: Credentials
    ) async throws(Status) -> [UInt8] {
        guard !Task.isCancelled else { throw Status(code: .cancelled) }
        let asked = try MethodCall(reading: request, of: method.rawValue)
        return try await withCheckedContinuation { (continuation: PanelCall.Continuation) in
            self.bound.eventLoop.execute {
                let loop = self.bound.value.loop
                loop.collect()
                let call = PanelCall(credentials, on: loop, continuation)
                call.isRepeated = !self.countsReads
                loop.dispatch(call, method: method.rawValue) { _ throws(Status) in
                    (asked, request)
                } watch: { _ throws(Status) in
                    preconditionFailure("the panel opens no watches")
                }
            }
        }.get()
    }

    func records<Found: Sendable>(
        of organization: String,
        _ read: @escaping @Sendable (Ledger) throws(LedgerError) -> Found
    ) async throws(Status) -> Found {
        // Open pages all read after the same commit, so they wait for their turn instead of failing.
        try await self.surroundings.pageReads.take(of: organization) { await self.read(read) }.get()
    }

    private func read<Found: Sendable>(
        _ read: @escaping @Sendable (Ledger) throws(LedgerError) -> Found
    ) async -> Result<Found, Status> {
        guard !Task.isCancelled else { return .failure(Status(code: .cancelled)) }
        return await withCheckedContinuation { continuation in
            // Waits for no revision, so that pages are shown while the recording is stopped.
            let job = LedgerThread.Read(atLeast: .zero) { ledger in
                let result = Result { () throws(Status) -> Found in
                    guard let ledger else { throw .recordsClosed }
                    return try Status.reading { () throws(LedgerError) in try read(ledger) }
                }
                continuation.resume(returning: result)
            }
            if !self.surroundings.ledger.submit(.read(job)) { job.perform(nil) }
        }
    }

    func inTurn<Found>(
        of organization: String,
        _ render: () async throws -> Found
    ) async throws -> Found {
        try await self.surroundings.pageUpdates.take(of: organization, render)
    }

    func drills(named name: String?) async -> [SavedDrill]? {
        guard let folder = self.surroundings.drillReports else { return nil }
        return await withCheckedContinuation { continuation in
            let isTaken = self.surroundings.answers.submit {
                continuation.resume(
                    returning: folder.drills(of: self.surroundings.cluster, named: name)
                )
            }
            if !isTaken { continuation.resume(returning: []) }
        }
    }

    func changes(of organization: String) async -> AsyncStream<Void> {
        let (stream, changes) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        changes.yield()
        await self.onLoop { loop, web in
            loop.panelJobs[ObjectIdentifier(web)]?.live = (organization, changes)
            loop.updateWatching()
        }
        return stream
    }

    func send(event: String, _ data: Value) async -> Bool {
        let bytes = Self.event(event, data)
        return await self.onLoop { _, web in
            if !web.isWatching { web.beginStream(ServerSentEvent.headers) }
            guard web.isWritable else { return false }
            web.send(bytes)
            return true
        }
    }

    func timeZone(named name: String) -> TimeZoneRules? { SystemTimeZones.named(name) }

    /// Sends the response; a stream gets it as the event `end`.
    func finish(with response: WebResponse) async {
        await self.onLoop { loop, web in
            loop.panelJobs[ObjectIdentifier(web)] = nil
            loop.updateWatching()
            guard web.isWatching else { return web.respond(response) }
            let html = String(decoding: response.body, as: UTF8.self)
            web.send(
                Self.event(
                    "end",
                    .document(["status": .whole(response.status), "html": .string(html)])
                )
            )
            web.endStream()
        }
    }

    private static func event(_ name: String, _ data: Value) -> ByteBuffer {
        var bytes: [UInt8] = []
        ServerSentEvent.write(id: nil, name: name, to: &bytes) { $0.value(data) }
        return ByteBuffer(bytes: bytes)
    }
}
