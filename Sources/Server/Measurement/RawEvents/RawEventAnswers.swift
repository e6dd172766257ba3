internal import BanderaClientProtocol
internal import BanderaWire
internal import Events
internal import FlagStore
internal import Flags
internal import Service
internal import Spreadsheets

extension RawEventsRequest {
    func answer(
        in context: ServiceContext,
        _ events: EventService
    ) async throws(Status) -> RawEventsResponse {
        let stream = try context.keptStream(in: self.environment)
        let revision = context.store.applied
        let read = try self.read(self.isTail ? .arrivals : .newest, of: stream, in: context)
        let known = self.isTail ? try self.positions() : [:]
        return try await events.search(of: self.environment.organization, in: context) {
            source throws(Status) in
            var search = EventSearch(source, of: stream, at: revision)
            guard self.isTail else {
                let (events, hasMore) = try await search.page(read)
                let next = hasMore ? events.last?.position.description : nil
                return RawEventsResponse(
                    events: events,
                    next: next ?? "",
                    gaps: search.gaps,
                    hasMore: hasMore
                )
            }
            var positions = known
            let events = try await search.arrivals(read, after: &positions)
            let next = positions.sorted { $0.key < $1.key }.map { "\($0)-\($1)" }.joined(
                separator: "."
            )
            return RawEventsResponse(events: events, next: next, gaps: search.gaps)
        }
    }

    /// The position of a tail at each node.
    private func positions() throws(Status) -> [UInt64: String] {
        var positions: [UInt64: String] = [:]
        for part in self.after.split(separator: ".") {
            let numbers = part.split(separator: "-").map { UInt64($0) }
            guard numbers.count == 2, let node = numbers[0], let sequence = numbers[1] else {
                throw .invalid(.invalidEventPosition)
            }
            positions[node] = "\(sequence)"
        }
        return positions
    }

    fileprivate func read(
        _ reading: EventReading,
        of stream: KeptStream,
        in context: ServiceContext
    ) throws(Status) -> LocalEventsRequest {
        guard
            context.caller.authority.role(in: self.environment.environment).rank
                <= stream.readers.rank
        else {
            throw Status(
                code: .permissionDenied,
                message: .eventsWithheld(self.environment, stream.readers.rawValue),
                detail: ErrorDetail(reason: .permissionDenied)
            )
        }
        guard self.limit <= EventLimits.pageRowsMax else {
            throw .invalid(.tooManyEventRows(EventLimits.pageRowsMax))
        }
        guard self.isTail || self.after.isEmpty || EventPosition(self.after) != nil else {
            throw .invalid(.invalidEventPosition)
        }
        var selection = try stream.selection(from: self.from, to: self.to, now: context.now)
        selection.flags = [self.flag.storable].filter { !$0.isEmpty }
        selection.names = [self.name.storable].filter { !$0.isEmpty }
        selection.user = stream.stored(named: self.user)
        selection.company = self.company.storable
        let limit = self.limit == 0 ? UInt32(EventLimits.pageRowsDefault) : self.limit
        return LocalEventsRequest(
            selection: selection,
            reading: reading,
            after: self.isTail ? "" : EventPosition(self.after)?.description ?? "",
            limit: limit
        )
    }
}

extension ExportEventsRequest {
    private static let columns = [
        "id", "time", "name", "flag", "variation", "revision", "phase", "user", "company", "plan",
        "role", "region",
        "count", "value", "metadata",
    ]

    func answer(
        in context: ServiceContext,
        _ events: EventService
    ) async throws(Status) -> ExportEventsResponse {
        guard ["", "csv", "jsonl"].contains(self.format.lowercased()) else {
            throw .invalid(.unknownEventFormat(TextRules.quoted(self.format)))
        }
        let stream = try context.keptStream(in: self.environment)
        let revision = context.store.applied
        let read = try RawEventsRequest(
            environment: self.environment,
            from: self.from,
            to: self.to,
            flag: self.flag,
            name: self.name,
            user: self.user,
            company: self.company,
            after: self.after,
            limit: UInt32(EventLimits.pageRowsMax)
        ).read(.oldest, of: stream, in: context)
        return try await events.search(of: self.environment.organization, in: context) {
            source throws(Status) in
            var search = EventSearch(source, of: stream, at: revision)
            let (events, hasMore) = try await search.page(read)
            // A file has no place for a warning.
            if let silent = search.gaps.silentNodes.first, !self.allowsGaps {
                throw Status(
                    code: .failedPrecondition,
                    message: .incompleteExport(silent.node, silent.problem)
                )
            }
            let (content, count) = try await source.compute { self.text(of: events) }
            let next =
                hasMore || count < events.count
                ? events.prefix(count).last?.position.description : nil
            return ExportEventsResponse(content: content, next: next ?? "", gaps: search.gaps)
        }
    }

    /// The text of as many events as a part holds, and their number.
    private func text(of events: [RawEvent]) -> (content: String, count: Int) {
        let head = self.isCSV && self.after.isEmpty ? SheetWriter.text([Self.columns]) : ""
        let isCSV = self.isCSV
        let numbers = Set(Self.columns.indices.filter { Self.columns[$0] == "value" })
        let lines = events.lazy.map {
            isCSV ? SheetWriter.line(Self.cells($0), numbers: numbers) : $0.json + "\n"
        }
        let part = AnswerPage(
            lines,
            countMax: .max,
            bytesMax: EventLimits.pageBytesMax - head.utf8.count,
            size: \.utf8.count
        )
        return (head + part.elements.joined(), part.elements.count)
    }

    private static func cells(_ event: RawEvent) -> [String] {
        [
            event.id, event.time.rfc3339, event.name, event.flag, event.variation,
            "\(event.revision)", "\(event.phase)",
            event.user, event.company, event.plan, event.role, event.region, "\(event.count)",
            Value.number(event.value).json, event.metadata?.json ?? "{}",
        ]
    }
}

extension ServiceContext {
    /// The stream of an environment; throws if it keeps no events.
    func keptStream(in environment: EnvironmentID) throws(Status) -> KeptStream {
        guard self.store.hasEnvironment(environment) else { throw .noEnvironment(environment) }
        guard let stream = self.store.keptStream(in: environment) else {
            throw Status(
                code: .failedPrecondition,
                message: .eventsNotKept(environment, environment)
            )
        }
        return stream
    }
}

extension KeptStream {
    /// The events of a period that have not expired; 0 stands for an open end.
    func selection(from: Timestamp, to: Timestamp, now: Timestamp) throws(Status) -> EventSelection
    {
        guard to.milliseconds == 0 || from < to else { throw .invalid(.emptyEventPeriod) }
        var selection = EventSelection()
        selection.stream = self.id
        selection.from = max(from, self.oldest(at: now))
        // The clock of another node can be ahead.
        selection.to = to.milliseconds == 0 ? now.advanced(by: EventLimits.day) : to
        return selection
    }
}
