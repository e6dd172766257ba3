internal import BanderaClientProtocol
internal import BanderaWire
internal import Events
internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Replica
internal import Service

extension EraseEventsRequest {
    func answer(
        in context: ServiceContext,
        _ events: EventService
    ) async throws(Status) -> WriteResponse {
        let named = self.users + self.companies
        guard !named.isEmpty, !named.contains(""),
            max(self.users.count, self.companies.count) <= EventLimits.erasedUsersMax
        else {
            throw .invalid(.erasedUsersOutOfRange(EventLimits.erasedUsersMax))
        }
        // The history keeps the reason for good.
        guard
            !self.users.contains(where: {
                $0.count > 3 && self.reason.lowercased().contains($0.lowercased())
            })
        else {
            throw .invalid(.reasonNamesErasedUser)
        }
        let store = context.store
        let now = context.now
        // Nodes of earlier releases would keep the events of companies.
        guard self.companies.isEmpty || store.cluster.format >= FormatLevel.fourth else {
            throw .formatTooLow
        }
        let streams = store.keptStreams(of: self.organization)
        // An erasure is needed for as long as a node that was down can return with such events.
        let spent = store.resources(EventKind.erasure, of: self.organization).lazy.filter {
            resource in
            guard let erasure = Erasure(resource) else { return false }
            return erasure.time < streams.first { $0.id == erasure.stream }?.oldest(at: now) ?? now
        }.prefix(EventLimits.erasedUsersMax)
        // One row of the history stands for all environments.
        let summary = Value.document([
            "users": .number(Double(self.users.count)), "until": .string(now.rfc3339),
            "companies": self.companies.isEmpty ? .null : .number(Double(self.companies.count)),
        ])
        let record = Resource(kind: EventKind.erasure, name: self.organization, content: summary)
        var edits = [ResourceEdit(resource: record, isUnconditional: true)]
        edits += spent.map { ResourceEdit(resource: $0, isRemoval: true, isUnconditional: true) }
        edits += streams.map {
            ResourceEdit(resource: $0.erasure(of: self.users, companies: self.companies, now: now))
        }
        return try await context.write(
            ResourceChange(edits, of: self.organization, needing: .manageTenancy),
            reason: self.reason,
            isDryRun: self.isDryRun
        ) { () async throws(Status) in
            try await events.search(of: self.organization, in: context) { source in
                await self.warnings(in: streams, source, at: store.applied, now: now)
            }
        }
    }

    /// Names the users without events by their places, because an answer can be stored.
    ///
    /// An erasure must not wait for a slow search, so this gives up after a moment.
    private func warnings(
        in streams: [KeptStream],
        _ source: EventSource,
        at revision: Revision,
        now: Timestamp
    ) async -> [Phrase] {
        let (findings, sink) = AsyncStream.makeStream(of: Finding.self)
        let runtime = source.host.runtime
        let search = runtime.spawn {
            let subjects =
                self.users.map { (user: $0, company: "") }
                + self.companies.map { (user: "", company: $0) }
            for subject in subjects where !Task.isCancelled {
                sink.yield(await Self.find(subject, in: streams, source, at: revision, now: now))
            }
            sink.finish()
        }
        let timer = runtime.spawn {
            try? await runtime.sleep(for: .seconds(3))
            sink.finish()
        }
        defer { for task in [search, timer] { task.cancel() } }
        let found = await findings.reduce(into: [Finding]()) { $0.append($1) }
        let absent = found.indices.filter { found[$0] == .absent }
        let places = absent.filter { $0 < self.users.count }.map { "\($0 + 1)" }.joined(
            separator: ", "
        )
        let companies = absent.filter { $0 >= self.users.count }.map {
            TextRules.quoted(self.companies[$0 - self.users.count])
        }
        let incidents = source.custody.incidents(since: streams.map(\.since).min() ?? now)
        var warnings: [Phrase] = []
        if !places.isEmpty {
            warnings.append(
                self.users.count == 1 ? .erasedUserWithoutEvents : .erasedUsersWithoutEvents(places)
            )
        }
        if !companies.isEmpty {
            warnings.append(.erasedCompaniesWithoutEvents(companies.joined(separator: ", ")))
        }
        if found.contains(.unreachable) { warnings.append(.erasurePending) }
        if incidents.contains(where: { $0.cause == EventIncident.Cause.engineChanged.rawValue }) {
            warnings.append(.formerEngineKeepsEvents)
        }
        if incidents.contains(where: { $0.cause == EventIncident.Cause.nodeLost.rawValue }) {
            warnings.append(.lostNodeKeepsEvents)
        }
        if source.members.contains(where: {
            $0.vitals?.activity?.events?.engineWarning == EngineWarning.unknownEvents.rawValue
        }) {
            warnings.append(.erasesForgottenEvents)
        }
        return warnings
    }

    private enum Finding {
        case possible, absent
        /// A node or the engine does not answer.
        case unreachable
    }

    private static func find(
        _ subject: (user: String, company: String),
        in streams: [KeptStream],
        _ source: EventSource,
        at revision: Revision,
        now: Timestamp
    ) async -> Finding {
        let open = Timestamp(milliseconds: 0)
        for stream in streams {
            guard var selection = try? stream.selection(from: open, to: open, now: now) else {
                return .possible
            }
            selection.user = stream.stored(named: subject.user)
            selection.company = subject.company.storable
            var search = EventSearch(source, of: stream, at: revision)
            let page = try? await search.page(
                LocalEventsRequest(selection: selection, reading: .newest, limit: 1)
            )
            guard let page, search.gaps.silentNodes.isEmpty else { return .unreachable }
            guard page.events.isEmpty, search.gaps.undelivered == 0 else { return .possible }
        }
        return .absent
    }
}
