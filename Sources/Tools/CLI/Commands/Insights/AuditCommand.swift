internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera audit`.
struct AuditCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "audit",
        abstract: "Show who changed, read or was denied what in an organization, newest last.",
        discussion: """
            There are three types of events: 'change' for each change, and 'read' and 'denied' for \
            calls, which are counted by hour, actor and method. Calls appear after a few seconds and \
            are kept for 90 days. Evaluations, watches and calls of SDKs are not counted as reads. \
            Only an organization_admin sees 'read' and 'denied'.

              bandera audit --actor luis --since 7d
              bandera audit --type denied --follow
              bandera audit --since 2026-12-01 --until 2027-01-01 -o json > december.jsonl

            The JSON output has one object per line: time, type, actor, token (if a member used \
            one), action and organization. A change also has environment, kind, subject, reason, \
            revision, before, after, and change_set if it belongs to one. Calls have the method \
            as action, count, and hour; their time is that of the last call.
            """
    )

    @Option(
        help: ArgumentHelp(
            "Only events of this member, operator or token, such as luis.",
            valueName: "name"
        )
    )
    var actor: String = ""

    @Option(help: ArgumentHelp("The start: a date, or a duration before now.", valueName: "when"))
    var since: String = "24h"

    @Option(
        help: ArgumentHelp(
            "The end: a date, or a duration before now (default: now).",
            valueName: "when"
        )
    )
    var until: String?

    @Option(
        help: ArgumentHelp("Only events of this type: change, denied or read.", valueName: "type"),
        completion: .list(AuditEvent.Kind.allCases.map(\.rawValue))
    )
    var type: String?

    @Option(
        help: "Only changes of this kind of object, such as flag, change_set or member.",
        completion: .list(Self.kinds)
    )
    var kind: String = ""

    @Option(
        help: ArgumentHelp("Only changes of the object with this key or ID.", valueName: "key")
    )
    var subject: String = ""

    @ArgumentParser.Flag(name: .shortAndLong, help: "Print new events until you press Ctrl-C.")
    var follow = false

    @ArgumentParser.Flag(
        help: "Show the platform's events, such as changes of super admins' tokens."
    )
    var platform = false

    @OptionGroup var owner: OrganizationOption
    @OptionGroup var connection: ConnectionOptions

    private static let kinds =
        [
            "flag", ChangeSet.kind, NamedReleasePlan.kind, EventKind.settings, EventKind.erasure,
            EventKind.metric,
        ]
        + ObjectHistoryRow.Kind.allCases.map(\.rawValue)
    private static let pause = Duration.seconds(2)

    func run() async throws {
        let types = try self.types()
        let now = SystemClock.now
        let dates = [self.since, self.until]
        let zone = try await OrganizationTime.zone(for: dates, of: self.owner, self.connection)
        let since = try MomentText.checked(self.since, .ago, from: "--since", now: now, in: zone)
        let until = try self.until.map { text throws(CommandFailure) in
            try MomentText.checked(text, .ago, from: "--until", now: now, in: zone)
        }
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("read", "audit log"),
            limiting: self.follow ? .request : .bulk
        ) {
            session in
            var selection = AuditLog.Selection(
                organization: self.platform ? "" : try self.owner.id(session.settings),
                types: types,
                actor: self.actor,
                kind: self.kind,
                subject: self.subject,
                since: since,
                until: until
            )
            let caller = try await session.client.whoAmI()
            if types.count > 1,
                !caller.authority.permits(.readAccess, organization: selection.organization)
            {
                selection.types = [.change]
                // Who may not even see changes is refused by the node.
                if caller.authority.permits(.readHistory, organization: selection.organization) {
                    let role = AccessAction.readAccess.leastRole.rawValue
                    StandardStreams.error(
                        "only changes are shown: reads and denied calls need the role \(role)\n"
                    )
                }
            }
            let rendering = AuditEventRendering(
                format: session.format,
                in: await session.tableZone(of: selection.organization),
                groups: self.kind.isEmpty && self.subject.isEmpty
            )
            try await self.print(AuditLog(session.client, selection), for: caller, rendering)
        }
    }

    /// The types of events that the options ask for.
    func types() throws(CommandFailure) -> Set<AuditEvent.Kind> {
        if self.follow, self.until != nil {
            throw .usage(Texts.cannotCombine("--follow", "--until"))
        }
        guard self.kind.isEmpty || Self.kinds.contains(self.kind) else {
            throw .usage(Texts.invalidChoice(self.kind, option: "--kind", Self.kinds))
        }
        // Calls are not counted by object.
        let isOfObjects = !self.kind.isEmpty || !self.subject.isEmpty
        guard let text = self.type else {
            return isOfObjects ? [.change] : Set(AuditEvent.Kind.allCases)
        }
        guard let type = AuditEvent.Kind(rawValue: text) else {
            let all = AuditEvent.Kind.allCases.map(\.rawValue)
            throw .usage(Texts.invalidChoice(text, option: "--type", all))
        }
        if isOfObjects, type != .change {
            let option = self.kind.isEmpty ? "--subject" : "--kind"
            throw .usage(Texts.cannotCombine("--type \(text)", option))
        }
        return [type]
    }

    private func print(
        _ log: AuditLog,
        for caller: WhoAmIResponse,
        _ rendering: AuditEventRendering
    ) async throws {
        var (log, rendering) = (log, rendering)
        var heading = rendering.heading
        func output(_ lines: [String]) {
            for line in [heading].compactMap(\.self) + lines { StandardStreams.output(line + "\n") }
            heading = nil
        }
        try await log.read(now: SystemClock.now) { output(rendering.lines($0)) }
        // A table without events has its headings, too.
        output(rendering.rest())
        var isInterrupted = false
        while self.follow {
            try await Task.sleep(for: Self.pause)
            do throws(BanderaError) {
                try await log.read(now: SystemClock.now) { event in
                    // Otherwise this command would report itself for ever.
                    if !event.isPoll(by: caller) { output(rendering.lines(event)) }
                }
                output(rendering.rest())
                isInterrupted = false
            } catch {
                guard error.isOutage else { throw error }
                if !isInterrupted {
                    StandardStreams.error("no node answers, trying again: \(error.message)\n")
                }
                isInterrupted = true
            }
        }
    }
}

extension AuditEvent {
    /// Whether these are the calls by which a caller follows the audit log.
    fileprivate func isPoll(by caller: WhoAmIResponse) -> Bool {
        guard case .calls(let calls, _) = self, !calls.isDenied else { return false }
        let polls = [ClientMethod.audit, .callCounts].map(\.rawValue)
        return polls.contains(calls.method) && self.actor.actor == caller.actor
    }
}
