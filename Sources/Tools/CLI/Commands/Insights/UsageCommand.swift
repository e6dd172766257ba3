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
            abstract: "Query usage by period, variation and a dimension such as plan or region.",
            discussion: """
                Data per minute is kept for 2 days, per hour for 90 days and per day for 5 years. \
                The row '(others)' contains the values that exceed the limit of separately counted \
                values.

                  bandera usage query new_search --from 2h --resolution minute --by plan

                JSON fields: revision, cut, rows (start, flag, variation, dimension, value, and \
                the counts).
                """
        )

        @Argument(help: ArgumentHelp("The flag's key (default: all flags).", valueName: "key"))
        var key: String = ""

        @Option(
            help: ArgumentHelp("The start: a date, or a duration before now.", valueName: "when")
        )
        var from: String = "24h"

        @Option(
            help: ArgumentHelp(
                "The end: a date, or a duration before now (default: now).",
                valueName: "when"
            )
        )
        var to: String?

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
            let now = SystemClock.now
            let zone = try await OrganizationTime.zone(for: [self.from, self.to], self.connection)
            let from = try MomentText.checked(self.from, .ago, from: "--from", now: now, in: zone)
            let to = try self.to.map { text throws(CommandFailure) in
                try MomentText.checked(text, .ago, from: "--to", now: now, in: zone)
            }
            let (resolution, dimension) = try self.choices()
            try await ClusterSession.run(self.connection, doing: Texts.cannot("query", "usage")) {
                session in
                let environment = try session.settings.requiredEnvironment()
                let found = try await session.client.usage(
                    UsageQuery(
                        environment: environment,
                        flag: self.key,
                        from: resolution.start(of: from),
                        to: to ?? now.advanced(by: 1),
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
