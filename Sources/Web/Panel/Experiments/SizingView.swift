internal import Experiments
internal import Flags
internal import Markup

/// The length and the power of an experiment that has not started.
struct SizingView: PanelView {
    let context: PanelContext

    var unknown: HTML {
        self.tell(
            "<p>The length is unknown. Enter the current value of the goal to estimate it.</p>",
            "<p>Se desconoce la duración. Indica el valor actual del objetivo para estimarla.</p>"
        )
    }

    /// The units to plan for, 0 if they are unknown, and the explanation.
    func estimate(_ form: PanelForm, for plan: ExperimentPlan) throws -> (units: UInt64, html: HTML)
    {
        guard plan.bandit == nil, let goal = plan.goal else {
            return (
                0,
                self.tell(
                    "<p>A bandit runs until you stop it.</p>",
                    "<p>Un bandit sigue hasta que lo detengas.</p>"
                )
            )
        }
        guard let baseline = try self.amount(form["baseline"])?.value(of: goal) else {
            return (0, self.unknown)
        }
        let deviation =
            goal.aggregation == .share ? nil : try self.amount(form["deviation"])?.value(of: goal)
        guard deviation != nil || goal.aggregation == .share else {
            throw InputError(
                self.say(
                    "To estimate the length for this goal, enter its standard deviation under “For statisticians”.",
                    "Para estimar la duración con este objetivo, indica su desviación estándar en «Para especialistas en estadística»."
                )
            )
        }
        let change = abs(baseline * (try self.fraction(form["effect"]) ?? 0))
        let sizing = try ExperimentSizing(
            baseline: baseline,
            deviation: deviation,
            effect: goal.lowerIsBetter ? -change : change,
            weights: plan.variations.map(\.weight),
            unitsPerDay: try self.amount(form["traffic"]).map {
                $0.number * (plan.share?.share ?? 1)
            },
            alpha: plan.significanceLevel
        )
        let sentence = self.wording(for: plan).sentence(sizing, of: goal).replacing(
            " %",
            with: "\u{A0}%"
        )
        guard sizing.isFeasible else { throw InputError(sentence) }
        return (
            sizing.units, "<p>\(sentence)</p>\(if: !sizing.weeks.isEmpty, self.table(sizing.weeks))"
        )
    }

    private func table(_ weeks: [ExperimentSizing.Week]) -> HTML {
        let power = self.say("Chance to detect", "Prob. de detectar")
        return self.figures(
            power,
            [self.say("Week", "Semana"), self.say("Participants", "Participantes"), power],
            weeks.map {
                [
                    self.format.whole($0.number), self.format.whole($0.units),
                    self.wording.chance($0.power),
                ]
            }
        )
    }
}
