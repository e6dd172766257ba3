internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera release start`.
struct ReleaseStartCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start",
        abstract: "Start a release of a flag.",
        discussion: """
            Without steps, it uses the plan guarded: 5%:30m, 25%:1h, 50%:1h, 90%:30m, 100%, with \
            'error_rate max=2%', and 'p95(latency) margin=25%' if your application reports \
            latencies. --guardrail replaces these guardrails:

              bandera release start new_search
              bandera release start new_search --hours 'Mon-Fri 09:00-17:00' \\
                --guardrail 'error_rate max=1% off_for_company'

            The first step starts immediately. The next step starts when the minimum duration of \
            the current one is over and its conditions are met:

              bandera release start new_search --steps '5%:30m, 25%:1h:approvals=1, 100%'
              bandera release start new_search \\
                --steps 'regions=MX:100%:1d, regions=CO+AR:1d, regions=*'
              bandera release start new_search --plan careful

            A breached guardrail stops the release. Guardrails also hold a step while data are \
            missing or point to harm, and for a limited time while new users still arrive.

            While a release is running, it controls the flag's rollout, audience and weights, and \
            the flag cannot be completed. To stop the release, use 'bandera release pause' or \
            'abort', or roll the flag back.
            """
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var plan: FlagPlanOptions

    @ArgumentParser.Flag(help: "Only show the steps and their earliest start times.")
    var preview = false

    @OptionGroup var opening: TurnOnOption
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        let explicit = try self.connection.reading(self.plan.checked)
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("start", "a release of flag \(key)")
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            let (plan, basis) = try await self.plan.steps(
                explicit,
                for: key,
                in: environment,
                session
            )
            if self.preview {
                try await ReleasePreviewCommand.answer(plan, of: key, in: environment, session)
                return
            }
            var mutation = Mutation(
                "start",
                "release",
                key.rawValue,
                in: environment,
                .startRelease(environment, key, plan)
            )
            mutation.basis = basis
            if session.format == .table {
                let lastRollout = plan.steps.compactMap(\.rollout).last
                let text = ExperimentRendering().rulesWithAdvice(
                    plan.guardrails,
                    lastRollout: lastRollout
                )
                // Scripts read the one line that a start without guardrails prints.
                let write = plan.guardrails.isEmpty ? StandardStreams.error : StandardStreams.output
                write(text + "\n")
            }
            let terms = self.change.terms
            if let both = try await self.opening.request(
                for: mutation.command,
                of: key,
                on: terms,
                session
            ) {
                try await both.submit(in: session, on: terms)
            } else {
                try await mutation.run(in: session, on: terms)
            }
        }
    }
}
