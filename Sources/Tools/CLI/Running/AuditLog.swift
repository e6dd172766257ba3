internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// Reads the audit log of an organization, oldest event first: all of a time, and then what is new.
struct AuditLog {
    /// Which events are wanted.
    struct Selection: Sendable {
        /// Empty for the platform.
        var organization: String
        var types: Set<AuditEvent.Kind>
        /// See `Principal.matches`; empty for all.
        var actor = ""
        /// Only changes have a kind and a subject.
        var kind = ""
        var subject = ""
        var since: Timestamp
        /// `nil` for no end.
        var until: Timestamp?

        /// Whether an event is wanted; nodes of release 591e845 do not select by actor and time.
        func contains(_ event: AuditEvent) -> Bool {
            self.types.contains(event.kind) && event.time >= self.since
                && (self.actor.isEmpty || event.actor.matches(self.actor))
                && self.until.map { event.time < $0 } ?? true
        }
    }

    private let client: AdministrationClient
    private let selection: Selection
    private var request: AuditRequest
    private var news = NewCalls()

    init(_ client: AdministrationClient, _ selection: Selection) {
        self.client = client
        self.selection = selection
        self.request = AuditRequest(
            organization: selection.organization,
            kind: selection.kind,
            subject: selection.subject,
            limit: ProgramLimits.pageRows,
            actor: selection.actor,
            since: selection.since,
            until: selection.until
        )
    }

    /// Passes on all events that were not passed on before, oldest first.
    ///
    /// - Parameter now: the time, by which it is known whose counts can still grow.
    mutating func read(
        now: Timestamp,
        _ print: (AuditEvent) -> Void
    ) async throws(BanderaError) {
        var calls = try await self.calls(now: now)[...]
        func flush(before time: Timestamp) {
            while let next = calls.first, next.time < time { print(calls.removeFirst()) }
        }
        while self.selection.types.contains(.change) {
            let part = try await self.client.audit(self.request)
            for row in part.rows {
                flush(before: row.time)
                let event = AuditEvent.change(row)
                if self.selection.contains(event) { print(event) }
            }
            // Another node may answer the next request, and must not be behind this one.
            self.request.atLeast = max(self.request.atLeast, part.revision)
            guard part.hasMore, let last = part.rows.last else {
                // A revision has at most eight rows.
                self.request.after = max(
                    self.request.after,
                    HistoryRowID(lastOf: part.revision).rawValue
                )
                break
            }
            self.request.after = last.id
        }
        calls.forEach(print)
    }

    /// Calls that were not passed on before, sorted by time.
    private mutating func calls(now: Timestamp) async throws(BanderaError) -> [AuditEvent] {
        guard !self.selection.types.isDisjoint(with: [.denied, .read]) else { return [] }
        // Two hours, because the cluster's clock can differ from this one.
        let growing = now.advanced(by: -2 * UsageResolution.hour.milliseconds)
        let request = CallCountsRequest(
            organization: self.selection.organization,
            since: self.news.isEmpty ? min(self.selection.since, growing) : growing,
            until: self.selection.until ?? Timestamp(milliseconds: .max),
            actor: self.selection.actor
        )
        let found = try await self.client.portions(request).calls
        return self.news.take(found)
            .map { AuditEvent.calls($0, organization: self.selection.organization) }
            .filter(self.selection.contains)
            .sorted { $0.time < $1.time }
    }
}
