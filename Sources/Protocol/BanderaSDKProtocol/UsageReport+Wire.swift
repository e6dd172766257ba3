package import BanderaWire
internal import CBanderaMessages
internal import Flags

extension UsageReport: WireMessage {
    /// Company, plan, role and region.
    private static let cellWidth = 4

    package func build(in arena: Arena) -> BuiltMessage {
        BuiltMessage(
            arena.message(bandera__v1__usage_report__init) { message in
                message.environment = self.environment.build(in: arena)
                message.start_ms = self.start.milliseconds
                message.table = self.buildTable(in: arena)
                message.dropped = self.dropped
                message.client = self.client
                message.number = self.number
                message.n_observations = self.observations.count
                message.observations = arena.messages(self.observations)
                message.n_units = self.units.count
                message.units = arena.messages(self.units)
                message.counts_units = self.countsUnits ? 1 : 0
                message.wait_for_commit = self.waitsForCommit ? 1 : 0
                message.n_events = self.events.count
                message.events = arena.messages(self.events)
                message.events_dropped = self.eventsDropped
                message.application = arena.bytes(self.application)
                message.n_failures = self.failures.count
                message.failures = arena.messages(self.failures)
            }
        )
    }

    private func buildTable(in arena: Arena) -> UnsafeMutablePointer<RawUsageTable>? {
        guard !self.entries.isEmpty || !self.sketches.isEmpty else { return nil }
        var table = UsageTable()
        for entry in self.entries {
            let head = UsageTable.Head(
                flag: table.number(of: entry.key.flag.rawValue),
                variation: table.number(of: entry.key.variation)
            )
            let cell = UsageTable.Cell(
                table.number(of: entry.key.company),
                table.number(of: entry.key.plan),
                table.number(of: entry.key.role),
                table.number(of: entry.key.region)
            )
            table.add(head, cell, entry.counts)
        }
        return table.build(
            cellWidth: Self.cellWidth,
            sketches: self.sketches,
            ofOneEnvironment: true,
            in: arena
        )
    }

    package static func decode(
        _ bytes: UnsafeRawBufferPointer,
        using arena: Arena
    ) throws(WireError) -> UsageReport {
        try arena.unpack(bytes, with: bandera__v1__usage_report__unpack) {
            (pointer) throws(WireError) -> UsageReport in
            let raw = pointer.pointee
            var report = UsageReport(
                environment: try readMessage(raw.environment, "environment"),
                start: Timestamp(milliseconds: raw.start_ms),
                dropped: raw.dropped,
                client: raw.client,
                number: raw.number
            )
            report.countsUnits = raw.counts_units != 0
            report.waitsForCommit = raw.wait_for_commit != 0
            report.events = try readMessages(
                raw.n_events,
                raw.events,
                max: ListMax.rawEvent,
                "events"
            )
            report.eventsDropped = raw.events_dropped
            report.application = try raw.application.text("application")
            report.failures = try readMessages(
                raw.n_failures,
                raw.failures,
                max: ListMax.failedEvaluations,
                "failures"
            )
            if raw.table != nil {
                try report.read(try UsageTableReader(raw.table, cellWidth: Self.cellWidth))
            }
            report.units = try readMessages(
                raw.n_units,
                raw.units,
                max: ListMax.unitActivity,
                "units"
            )
            for var observations in try readObservations(raw.n_observations, raw.observations) {
                // Permissions are checked only for the report's environment.
                observations.environment = report.environment
                report.observations.append(observations)
            }
            return report
        }
    }

    private mutating func read(_ table: UsageTableReader) throws(WireError) {
        var entries: [Entry] = []
        try table.forEachRow { (head, cell, counts) throws(WireError) in
            let key = UsageKey(
                flag: FlagKey(try table.name(head.flag)),
                variation: try table.name(head.variation),
                company: try table.name(cell[0]),
                plan: try table.name(cell[1]),
                role: try table.name(cell[2]),
                region: try table.name(cell[3])
            )
            entries.append(Entry(key, counts))
        }
        let environment = self.environment
        self.entries = entries
        self.sketches = try table.sketches { _ in environment }
    }
}
