internal import Experiments
internal import Flags
internal import Raft

/// Whole releases of products with 40, 400 and 4,000 companies, by user and by company.
extension Study {
    private typealias Effect = SimulatedRelease.Effect
    private typealias Harm = (
        name: String, guardrails: [String], effect: (SimulatedRelease.Request) -> Effect?
    )

    /// Those of the built-in plan.
    private static let guardrails = ["error_rate max=2%", "p95(latency) margin=25%"]
    private static let products: [(companies: Int, unit: String)] = [40, 400, 4_000].flatMap {
        [($0, "targetingKey"), ($0, "company")]
    }
    private static var columns: [String] {
        Self.products.map { "\($0.companies), by \($0.unit == "company" ? "company" : "user")" }
    }

    mutating func harmlessProducts() throws {
        self.table([
            "Harmless release", "Runs", "Finished in time", "Rolled back", "Warned of harm",
            "Longest, of the plan",
        ])
        var all: [SimulatedRelease.Outcome] = []
        for (product, name) in zip(Self.products, Self.columns) {
            let runs = try self.releases(
                of: product,
                count: self.runs / 40,
                Self.guardrails,
                hasOutages: true
            ) { _ in nil }
            let longest = runs.compactMap(\.duration).max().map { ($0 * 100).rounded() / 100 } ?? 0
            self.row(
                name,
                runs.count,
                Frequency(runs) { $0.duration != nil },
                Frequency(runs, \.isRolledBack),
                Frequency(runs, \.warnsOfHarm),
                longest
            )
            all += runs
        }
        self.expect(
            Frequency(all) { $0.duration != nil },
            in: 0.95...1,
            "harmless releases finished"
        )
        self.expect(Frequency(all, \.isRolledBack), in: 0...0.05, "false rollbacks")
    }

    mutating func grossHarms() throws {
        let fails = Effect(errors: 1)
        let harms: [Harm] = [
            ("30 % errors", Self.guardrails, { _ in Effect(errors: 0.3) }),
            ("Three times as slow", Self.guardrails, { _ in Effect(latency: 3) }),
            ("All fails from minute 130 on", Self.guardrails, { $0.minute >= 130 ? fails : nil }),
            (
                "The third largest company fails", Self.guardrails,
                { $0.user.rank == 3 ? fails : nil }
            ),
            (
                "One plan: 30 % errors", Self.guardrails,
                { $0.user.context.plan == "PRO" ? Effect(errors: 0.3) : nil }
            ),
            (
                "One region: three times as slow", Self.guardrails,
                { $0.user.context.region == "CO" ? Effect(latency: 3) : nil }
            ),
            (
                "One variation of weight 20 fails", Self.guardrails,
                { $0.variation == "rare" ? fails : nil }
            ),
            (
                "The busiest users: 30 % errors", Self.guardrails,
                { $0.user.activity > 3 * Product.activity ? Effect(errors: 0.3) : nil }
            ),
        ]
        let all = try self.table(of: harms, "Gross harm")
        self.expect(Frequency(all) { $0.duration == nil }, in: 0.95...1, "gross harms stopped")
    }

    /// It shows what a product is too small to see, and promises nothing.
    mutating func mildHarms() throws {
        _ = try self.table(
            of: [
                (
                    "4 % errors, `error_rate max=2%`", ["error_rate max=2%"],
                    { _ in Effect(errors: 0.04) }
                ),
                (
                    "Twice the errors, `error_rate`", ["error_rate"],
                    { Effect(errors: 2 * $0.user.errorRate) }
                ),
                (
                    "50 % slower, `p95(latency) margin=25%`", ["p95(latency) margin=25%"],
                    { _ in Effect(latency: 1.5) }
                ),
                (
                    "15 % slower, `latency margin=10%`", ["latency margin=10%"],
                    { _ in Effect(latency: 1.15) }
                ),
            ],
            "Mild harm"
        )
    }

    /// Prints the share of releases that were rolled back or held, and in parentheses that of the rollbacks.
    ///
    /// A release counts only if a harmed user had the feature before the last step.
    private mutating func table(
        of harms: [Harm],
        _ title: String
    ) throws -> [SimulatedRelease.Outcome] {
        self.table([title] + Self.columns)
        var all: [SimulatedRelease.Outcome] = []
        for harm in harms {
            var cells = [harm.name]
            for product in Self.products {
                let runs = try self.releases(
                    of: product,
                    count: self.runs / 160,
                    harm.guardrails,
                    hasOutages: false,
                    harm.effect
                ).filter(\.hadEffect)
                cells.append(
                    runs.isEmpty
                        ? "-"
                        : "\(Frequency(runs) { $0.duration == nil }) (\(Frequency(runs, \.isRolledBack)))"
                )
                all += runs
            }
            self.row(cells)
        }
        return all
    }

    /// Larger products get fewer runs, and every third run has an outage if any has.
    private mutating func releases(
        of product: (companies: Int, unit: String),
        count: Int,
        _ guardrails: [String],
        hasOutages: Bool,
        _ effect: (SimulatedRelease.Request) -> Effect?
    ) throws -> [SimulatedRelease.Outcome] {
        let guardrails = try guardrails.map(Guardrail.init(text:))
        let divisor = product.companies == 40 ? 1 : product.companies == 400 ? 2 : 5
        return (0..<max(1, count / divisor)).map { run in
            var release = SimulatedRelease(
                guardrails: guardrails,
                interval: self.interval,
                seed: self.seeds.next()
            )
            release.unit = product.unit
            let start = Int64(self.seeds.next(in: 0...UInt64(SimulatedRelease.plannedMinutes)))
            if hasOutages, run % 3 == 2 { release.outage = start..<start + 5 }
            let outcome = release.run(companies: product.companies, effect)
            if let fault = outcome.fault { self.broken.append(fault) }
            return outcome
        }
    }
}
