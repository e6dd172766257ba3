internal import Experiments
internal import Flags

extension ExperimentRendering {
    /// The goal with its direction.
    func goal(_ goal: FlagMetric) -> String {
        self.paragraph(
            self.say("Goal: ", "Objetivo: ") + "\(goal.text) (\(self.wording.direction(goal)))"
        )
    }

    /// The goal in each variation; empty for a release, and while the groups cannot be compared.
    func goalTables(_ experiment: Experiment, showsStatistics: Bool) -> String {
        guard let goal = experiment.plan.goal, let result = experiment.result, result.isComparable
        else { return "" }
        var columns = [
            self.variationColumn, self.unitsColumn, .numbers(self.say("VALUE", "VALOR")),
        ]
        var rows = result.goal.map {
            [$0.variation, self.wording.count($0.units), self.wording.value($0.value, of: goal)]
        }
        guard experiment.plan.bandit == nil else {
            return self.section(self.goal(goal), [Table(columns, rows: rows).text])
        }
        if goal.aggregation == .mean {
            columns.insert(.numbers(self.say("WITH A VALUE", "CON VALOR")), at: 2)
            for (index, arm) in result.goal.enumerated() {
                rows[index].insert(self.wording.count(arm.unitsWithValue), at: 2)
            }
        }
        let level = self.wording.value(1 - experiment.plan.significanceLevel, of: .conversion)
        columns += [
            .numbers(self.say("CHANGE", "CAMBIO")),
            .words(self.say("\(level) RANGE", "RANGO DEL \(level)")),
            .words(self.say("FINDING", "CONCLUSIÓN")),
        ]
        for (index, arm) in result.goal.enumerated() {
            let interval = arm.lift ?? arm.difference
            let text = {
                arm.lift == nil ? self.wording.difference($0, of: goal) : self.wording.lift($0)
            }
            rows[index] += [
                interval.map { text($0.estimate) } ?? "", self.range(interval, text),
                index == 0 ? "control" : self.wording.name(arm.finding, in: result),
            ]
        }
        let statistics = showsStatistics ? ["", self.statistics(result, goal).text] : []
        return self.section(self.goal(goal), [Table(columns, rows: rows).text] + statistics)
    }

    private var variationColumn: Table.Column { .words(self.say("VARIATION", "VARIACIÓN")) }

    private func statistics(_ result: ExperimentResult, _ goal: FlagMetric) -> Table {
        func pValue(_ value: Double?) -> String {
            value ?? 1 < 0.001 ? "< 0.001" : self.wording.value(value, of: nil)
        }
        return Table(
            [
                self.variationColumn, .numbers(self.say("SEQUENTIAL P", "P SECUENCIAL")),
                .words(self.say("WELCH (ONE LOOK ONLY)", "WELCH (UNA SOLA MIRADA)")),
                .numbers("WELCH P"),
                .numbers(self.say("CHANCE TO WIN", "PROB. DE GANAR")),
            ],
            rows: result.goal.dropFirst().map { arm in
                [
                    arm.variation, pValue(arm.pValue),
                    self.range(arm.welch) { self.wording.difference($0, of: goal) },
                    pValue(arm.welchPValue), arm.chanceToWin.map(self.wording.chance) ?? "",
                ]
            }
        )
    }

    private func range(_ interval: ResultInterval?, _ text: (Double) -> String) -> String {
        interval.map { text($0.lower) + self.say(" to ", " a ") + text($0.upper) } ?? ""
    }
}
