internal import ArgumentParser
internal import Flags

/// The evaluation context.
struct ContextOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The user: the targeting key that assigns users to the rollout.",
            valueName: "key"
        )
    )
    var user: String = ""

    @Option(help: ArgumentHelp("The user's company.", valueName: "company"))
    var company: String = ""

    @Option(help: ArgumentHelp("The company's plan.", valueName: "plan"))
    var plan: String = ""

    @Option(help: ArgumentHelp("The user's role.", valueName: "role"))
    var role: String = ""

    @Option(
        name: .customLong("user-region"),
        help: ArgumentHelp("The user's region.", valueName: "region")
    )
    var userRegion: String = ""

    @Option(
        name: .customLong("attribute"),
        help: ArgumentHelp(
            "An additional attribute, such as age=42 or city=Lima. May be repeated.",
            valueName: "name=value"
        )
    )
    var attributes: [String] = []

    /// Warns a person who may take --region for that of the user.
    func warnOfRegion(in connection: ConnectionOptions, _ session: ClusterSession) {
        guard connection.region != nil, self.userRegion.isEmpty, session.format == .table else {
            return
        }
        StandardStreams.warn("--region chooses the node; for the user's region, use --user-region")
    }

    /// The context that the options describe.
    func context() throws(CommandFailure) -> EvaluationContext {
        EvaluationContext(
            targetingKey: self.user,
            company: self.company,
            plan: self.plan,
            role: self.role,
            region: self.userRegion,
            attributes: try FlagFields.fields(
                self.attributes,
                option: "--attribute",
                isContext: true
            )
        )
    }
}

/// The time and revision of an evaluation in the past.
struct PastOptions: ParsableArguments {
    @Option(
        name: .customLong("as-of"),
        help: ArgumentHelp(
            "Evaluate the flags and segments as they were at this revision.",
            valueName: "revision"
        )
    )
    var asOf: UInt64?

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp(
            "Evaluate for this time: a date such as '2026-12-24 18:00', in the organization's time "
                + "zone, or a duration before now, such as 2h (default: now, or the time of the "
                + "--as-of revision).",
            valueName: "when"
        )
    )
    var at: String?

    /// Whether the flags of an earlier time may be asked for.
    var isPast: Bool { self.asOf != nil || self.at != nil }

    /// The revision; zero means now.
    var revision: Revision { Revision(self.asOf ?? 0) }

    /// The moment; `nil` means now, or that of the revision.
    func time(_ connection: ConnectionOptions) async throws -> Timestamp? {
        guard let at else { return nil }
        let zone = try await OrganizationTime.zone(for: [at], connection)
        return try MomentText.checked(at, .ago, from: "--at", in: zone)
    }
}
