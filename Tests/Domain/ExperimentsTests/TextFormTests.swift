import Experiments
import Flags
import SizeTestKit
import Testing

@Suite("Metrics and guardrails as text")
struct TextFormTests {
    @Test("Names and functions mean their metrics")
    func metrics() throws {
        #expect(try FlagMetric(text: " conversion\r\n") == .conversion)
        #expect(try FlagMetric(text: "error_rate") == .errorRate)
        #expect(try FlagMetric(text: "rate( error / evaluation )") == .errorRate)
        #expect(try FlagMetric(text: "latency") == .latency)
        #expect(
            try FlagMetric(text: "p99.9(latency)")
                == FlagMetric(
                    event: "latency",
                    aggregation: .mean,
                    lowerIsBetter: true,
                    quantile: 0.999
                )
        )
        #expect(
            try FlagMetric(text: "sum(x) covariate=y cap=500")
                == FlagMetric(event: "x", aggregation: .sum, covariate: "y", cap: 500)
        )
    }

    @Test("Percent is relative in a margin, and points are absolute")
    func amounts() throws {
        #expect(
            try Guardrail(text: "error_rate margin=10%")
                == Guardrail(metric: .errorRate, margin: 0.1, relative: true)
        )
        #expect(
            try Guardrail(text: "error_rate margin=0.7pp")
                == Guardrail(metric: .errorRate, margin: 0.007)
        )
        #expect(
            try Guardrail(text: "error_rate pause max=7%")
                == Guardrail(metric: .errorRate, threshold: 0.07, action: .pause)
        )
        #expect(try Guardrail(text: "share(refund) max=2%").metric?.lowerIsBetter == true)
    }

    @Test("A guardrail on a custom event states its direction")
    func direction() throws {
        #expect(try Guardrail(text: "share(crash) lower margin=1pp").metric?.lowerIsBetter == true)
        #expect(try Guardrail(text: "share(signup) min=2%").metric?.lowerIsBetter == false)
        #expect(try FlagMetric(guardrailText: "sum(x) higher").guardrailText == "sum(x) higher")
        #expect(throws: FlagsError.self) { try FlagMetric(guardrailText: "sum(x)") }
    }

    @Test("Seconds and spaces are accepted")
    func spellings() throws {
        #expect(try Guardrail(text: "latency max=2s").text == "latency max=2000ms")
        #expect(try Guardrail(text: "latency margin= 0.07 s").text == "latency margin=70ms")
        #expect(try Guardrail(text: "error_rate max = 2 % warn").text == "error_rate max=2% warn")
    }

    @Test("A query keeps its spaces, brackets and words")
    func query() throws {
        let query = #"sum(rate(log{level=") warn max=1"}[1m])) / 2"#
        #expect(
            try Guardrail(text: "promql(\(query)) max=0.5")
                == Guardrail(query: query, threshold: 0.5)
        )
    }

    @Test("Every valid metric is read back from its text")
    func roundTrip() throws {
        let changes: [(inout FlagMetric) -> Void] = [
            { $0.lowerIsBetter = true }, { $0.per = "evaluation" }, { $0.covariate = "before" },
            { $0.cap = 0.07 }, { $0.capQuantile = 0.99 }, { $0.quantile = 0.57 },
        ]
        for event in ["error", "latency", "feedback", "error_rate", "promql", "lower", "p95"] {
            for aggregation in FlagMetric.Aggregation.allCases {
                for mask in TestSize.sample(0..<(1 << changes.count), step: 5) {
                    var metric = FlagMetric(event: event, aggregation: aggregation)
                    for bit in changes.indices where mask >> bit & 1 == 1 { changes[bit](&metric) }
                    guard (try? metric.validate()) != nil else { continue }
                    #expect(try FlagMetric(text: metric.text) == metric)
                    for guardrail in [
                        Guardrail(metric: metric, threshold: 0.07, action: .warn),
                        Guardrail(metric: metric, margin: 1e-7, pauseOnPrediction: true),
                        Guardrail(metric: metric, margin: 0.29, relative: true),
                    ] where !metric.readsAllUnits {
                        #expect(try Guardrail(text: guardrail.text) == guardrail)
                    }
                }
            }
        }
    }

    @Test(
        "Ambiguous and malformed guardrails are refused",
        arguments: [
            "", ")", "(", "sum()", "sum(x", "avg(x)", "rate(x)", "x/y", "error_rate<2%",
            "error_rate max=0.5",
            "error_rate margin=0.5", "error_rate min=2%", "conversion max=2%",
            "error_rate max=1% max=2%",
            "error_rate max=1% margin=1%", "error_rate pause warn", "latency max=10%",
            "latency margin=1pp",
            "share(crash)", "share(crash) margin=1pp", "error_rate max=2s", "latency max=1e308s",
            "latency max=1 5", "latency max=2m s",
            "latency max=nan", "latency max=1e999", "latency max=", "latency max=1,5",

            "promql(up)", "promql() max=1", "promql(up) max=1%", "error-rate", "errors", "Latency",
        ]
    )
    func refused(text: String) {
        #expect(throws: FlagsError.self) { try Guardrail(text: text) }
    }
}
