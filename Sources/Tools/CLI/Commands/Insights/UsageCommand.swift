internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaUsage
internal import Flags

/// The command `bandera usage`.
struct UsageCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "usage",
        abstract: "Show usage statistics: evaluations, views, clicks, conversions and errors.",
        subcommands: [Query.self]
    )

    /// The command `bandera usage query`.
    struct Query: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "query",
            abstract: "Query usage by period, variation and a dimension such as plan or region.",
            discussion: """
                Totals per minute are kept for 2 days, per hour for 90 days and per day for 5 years; \
                the rows of --by, by default, for 1 hour, 7 days and 90 days ('cluster retention'). \
                The row '(others)' contains small values: beyond the first 200 of a minute on a node, \
                a value is counted by name once it has more than about 0.5 % of that minute's events.

                  bandera usage query new_search --from 1h --resolution minute --by plan

                JSON fields: revision, cut, may_be_in_others, expired, rows (start, flag, variation, dimension, \
                value, and the counts).
                """
        )

        @Argument(help: ArgumentHelp("The flag's key (default: all flags).", valueName: "key"))
        var key: String = ""

        @OptionGroup var period: PeriodOptions

        @Option(
            help: ArgumentHelp("The length of a period: minute, hour or day.", valueName: "period"),
            completion: .list(UsageResolution.allCases.map(\.rawValue))
        )
        var resolution: String = UsageResolution.hour.rawValue

        @Option(
            help: ArgumentHelp(
                "The dimension to group by: total, company, plan, role or region.",
                valueName: "dimension"
            ),
            completion: .list(UsageDimension.allCases.map(\.rawValue))
        )
        var by: String = UsageDimension.total.rawValue

        @Option(
            help: ArgumentHelp(
                "Only this value of the dimension, such as a company or plan.",
                valueName: "value"
            )
        )
        var value: String = ""

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let (from, to) = try self.period.moments(in: await self.period.zone(self.connection))
            let (resolution, dimension) = try self.choices()
            try await ClusterSession.run(self.connection, doing: Texts.cannot("query", "usage")) {
                session in
                let environment = try session.settings.requiredEnvironment()
                let found = try await session.client.usage(
                    UsageQuery(
                        environment: environment,
                        flag: self.key,
                        from: resolution.start(of: from),
                        to: to ?? SystemClock.now.advanced(by: 1),
                        resolution: resolution,
                        dimension: dimension,
                        value: self.value
                    )
                )
                // Nothing was reported, or there is no such flag.
                if found.rows.isEmpty, !self.key.isEmpty {
                    _ = try await session.client.getFlag(FlagKey(self.key), in: environment)
                }
                session.answer(UsageRendering.document(found))
            }
        }

        private func choices() throws(CommandFailure) -> (UsageResolution, UsageDimension) {
            guard let resolution = UsageResolution(rawValue: self.resolution) else {
                let all = UsageResolution.allCases.map(\.rawValue)
                throw .usage(Texts.invalidChoice(self.resolution, option: "--resolution", all))
            }
            guard let dimension = UsageDimension(rawValue: self.by) else {
                let all = UsageDimension.allCases.map(\.rawValue)
                throw .usage(Texts.invalidChoice(self.by, option: "--by", all))
            }
            return (resolution, dimension)
        }
    }
}
