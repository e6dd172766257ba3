internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera events`.
struct EventsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "events",
        abstract: "Query, export and erase raw events: single evaluations, errors and outcomes.",
        discussion: """
            An environment keeps events only if you turn that on:

              bandera events keep --days 30
              bandera events list --name error --from 1h
              bandera events breakdown error_rate --flag new_search --by plan
            """,
        subcommands: [
            List.self, Tail.self, Export.self, BreakdownCommand.self, EventsKeepCommand.self,
            EventsEraseCommand.self,
        ]
    )

    /// The command `bandera events list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the events of a user, a company, a flag or an error, newest first.",
            discussion: """
                JSON fields: events (id, time, name, flag, variation, revision, phase, user, company, plan, role, \
                region, count, value, metadata), next, has_more, gaps (silent_nodes, lost, undelivered).
                """
        )

        @OptionGroup var filter: EventFilterOptions
        @OptionGroup var period: PeriodOptions

        @Option(
            help: ArgumentHelp("The maximum number of events, up to 10,000.", valueName: "count")
        )
        var limit: UInt32 = 100

        @Option(
            help: ArgumentHelp(
                "Continue after this position, the 'next' of an earlier page.",
                valueName: "position"
            )
        )
        var after = ""

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let (from, to) = try self.period.moments(in: await self.period.zone(self.connection))
            try await ClusterSession.run(
                self.connection.patient,
                doing: Texts.cannot("list", "events")
            ) { session in
                var request = try await self.filter.request(in: session)
                (request.from, request.to) = (from, to ?? request.to)
                (request.limit, request.after) = (self.limit, self.after)
                let page = try await session.client.call(request)
                session.answer(EventRendering.document(page))
                EventRendering.warn(of: page.gaps)
                if page.hasMore, session.format == .table {
                    StandardStreams.error(
                        "There are more: add --after \(page.next), or run '\(Invocation.current.suggesting("events export"))'.\n"
                    )
                }
            }
        }
    }

    /// The command `bandera events tail`.
    struct Tail: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "tail",
            abstract: "Print events as they arrive, until you press Ctrl-C.",
            discussion: "With -o json, each line is one event."
        )

        @OptionGroup var filter: EventFilterOptions

        @Option(help: ArgumentHelp("End after so many events.", valueName: "count"))
        var count: UInt64?

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("follow", "events"),
                limiting: .request
            ) { session in
                var request = try await self.filter.request(in: session)
                (request.isTail, request.limit) = (true, 2_000)
                var (left, gaps) = (self.count ?? .max, EventGaps.none)
                while left > 0 {
                    let page = try await session.client.call(request)
                    if request.after.isEmpty {
                        StandardStreams.error("Waiting for events of \(request.environment).\n")
                    }
                    if page.gaps.silentNodes != gaps.silentNodes {
                        EventRendering.warn(of: page.gaps)
                    }
                    (request.after, gaps) = (page.next, page.gaps)
                    let events = page.events.prefix(Int(clamping: left))
                    StandardStreams.output(
                        events.map {
                            (session.format == .json ? $0.json : EventRendering.line($0)) + "\n"
                        }.joined()
                    )
                    left -= UInt64(events.count)
                    if left > 0, events.count < request.limit / 2 {
                        try await Task.sleep(for: .milliseconds(500))
                    }
                }
            }
        }
    }

    /// The command `bandera events export`.
    struct Export: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "export",
            abstract: "Write events as JSON Lines or CSV to standard output, oldest first.",
            discussion: """
                It fails if a node does not answer, because the file would be incomplete.

                  bandera events export --from 1h --format csv > events.csv
                """
        )

        @OptionGroup var filter: EventFilterOptions
        @OptionGroup var period: PeriodOptions

        @Option(help: "The format: jsonl or csv.", completion: .list(["jsonl", "csv"]))
        var format = "jsonl"

        @ArgumentParser.Flag(help: "Export also if a node does not answer, without its events.")
        var partial = false

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let (from, to) = try self.period.moments(in: await self.period.zone(self.connection))
            try await ClusterSession.run(
                self.connection.patient,
                doing: Texts.cannot("export", "events"),
                limiting: .request
            ) { session in
                let filter = try await self.filter.request(in: session)
                var request = ExportEventsRequest(
                    environment: filter.environment,
                    from: from,
                    to: to ?? filter.to,
                    flag: filter.flag,
                    name: filter.name,
                    user: filter.user,
                    company: filter.company,
                    format: self.format,
                    allowsGaps: self.partial
                )
                var gaps = EventGaps.none
                repeat {
                    let part = try await session.client.call(request)
                    StandardStreams.output(part.content)
                    if request.after.isEmpty || part.gaps.silentNodes != gaps.silentNodes
                        || part.gaps.incidents != gaps.incidents
                    {
                        EventRendering.warn(of: part.gaps)
                    }
                    (request.after, gaps) = (part.next, part.gaps)
                } while !request.after.isEmpty
            }
        }
    }
}

/// The options that select raw events.
struct EventFilterOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Only events of this flag.", valueName: "key"))
    var flag: String?

    @Option(help: "Only events with this name, such as evaluation or error.")
    var name: String?

    @Option(
        help: ArgumentHelp(
            "Only events of this user, also if the environment hashes user IDs.",
            valueName: "key"
        )
    )
    var user: String?

    @Option(help: ArgumentHelp("Only events of this company.", valueName: "id"))
    var company: String?

    /// An unset variable of a shell must not select the events of everybody.
    func validate() throws {
        let filters = [
            "flag": self.flag, "name": self.name, "user": self.user, "company": self.company,
        ]
        if let empty = filters.filter({ $0.value == "" }).keys.min() {
            throw ValidationError("--\(empty) is empty: give a value, or leave the option out")
        }
    }

    /// The request; warns of a flag that does not exist, whose events may still be kept.
    func request(in session: ClusterSession) async throws -> RawEventsRequest {
        let environment = try session.settings.requiredEnvironment()
        if let flag = self.flag {
            do throws(BanderaError) {
                _ = try await session.client.getFlag(FlagKey(flag), in: environment)
            } catch {
                guard error.code == .notFound else { throw error }
                StandardStreams.warn(Table.printable(error.message))
            }
        }
        return RawEventsRequest(
            environment: environment,
            flag: self.flag ?? "",
            name: self.name ?? "",
            user: self.user ?? "",
            company: self.company ?? ""
        )
    }
}

extension ConnectionOptions {
    /// The options with time for a query of many events, unless a timeout is given.
    var patient: ConnectionOptions {
        var options = self
        let merged = try? self.merged(environment: Files.environment, read: Files.read)
        if merged?.timeout == nil { options.place.timeout = "2m" }
        return options
    }
}
