internal import ArgumentParser
internal import Experiments
internal import Flags

/// The guardrails of a release or an experiment, and the reports that count for them.
struct GuardrailOptions: ParsableArguments {
    @OptionGroup var list: GuardrailListOption

    @ArgumentParser.Flag(
        help: "Ignore reports of client_sdk tokens, which every visitor of a web page can send."
    )
    var serversOnly = false

    func checked() throws(CommandFailure) -> [Guardrail] { try self.list.checked() }
}

/// The option `--guardrail`.
struct GuardrailListOption: ParsableArguments {
    @Option(
        name: .customLong("guardrail"),
        help: ArgumentHelp(
            "A metric that must not get worse than in the control group, such as error_rate, "
                + "latency, 'p95(latency)' (of requests), conversion or 'share(crash) lower' (for "
                + "your own events, say whether lower or higher is better). Add a tolerance "
                + "('p95(latency) margin=10%' is relative, 'error_rate margin=0.5pp' is in "
                + "percentage points) or a threshold ('error_rate max=2%', 'conversion min=5%', "
                + "'promql(QUERY) max=0.5'). A breach rolls the flag back, unless you add 'pause' or "
                + "'warn'. With 'off_for_company', harm to one company turns the feature off for "
                + "that company, and pauses the release. May be repeated.",
            valueName: "guardrail"
        )
    )
    var texts: [String] = []

    func checked() throws(CommandFailure) -> [Guardrail] {
        try self.texts.map { (text) throws(CommandFailure) in
            try MetricText.reading("guardrail '\(text.prefix(80))'") { () throws(FlagsError) in
                try Guardrail(text: text)
            }
        }
    }
}
