internal import Experiments
internal import Flags
internal import Markup

/// The goal metric of each variation; a share is also drawn as a crowd of 1,000.
struct ArmsView: PanelView {
    let context: PanelContext
    let experiment: Experiment

    private var wording: ExperimentWording { self.wording(for: self.experiment.plan) }
    private var arms: [ArmResult] { self.experiment.result?.goal ?? [] }

    var html: HTML {
        guard let goal = self.experiment.plan.goal, self.arms.contains(where: { $0.units > 0 })
        else { return "" }
        let crowd = self.wording.units(1_000)
        let legend = self.say(
            "Each picture stands for \(crowd). Green and red mark a reliable difference from the control group.",
            "Cada imagen representa \(crowd). El verde y el rojo marcan una diferencia confiable frente al grupo de control."
        )
        return """
            <div class="crowds">\(each: self.arms.enumerated(), { self.figure($0.element, at: $0.offset, goal) })</div>
            \(if: goal.aggregation == .share && self.experiment.plan.bandit == nil, "<p class=\"after\">\(legend)</p>")
            """
    }

    private func figure(_ arm: ArmResult, at index: Int, _ goal: FlagMetric) -> HTML {
        var notes = [self.wording.units(arm.units)]
        let name = self.wording.name(ofVariation: arm.variation)
        if name != arm.variation {
            notes.append(self.say("variation ", "variación ") + arm.variation)
        }
        if self.experiment.plan.bandit != nil, let chance = arm.chanceToWin {
            notes.append(
                self.say("chance to be the best: ", "probabilidad de ser la mejor: ")
                    + self.wording.chance(chance)
            )
        }
        let value =
            arm.value.map { self.wording.value($0, of: goal) } ?? self.say("unknown", "sin datos")
        return """
            <figure class="crowd"><figcaption><b>\(name)</b>\(if: index == 0, " (control)")
            <p><strong class="num">\(value)</strong> \(self.wording.name(goal))</p>
            <small>\(notes.joined(separator: " · "))</small></figcaption>
            \(if: goal.aggregation == .share && arm.value != nil, self.crowd(arm, id: "crowd-\(index)"))</figure>
            """
    }

    /// The squares between the arm and the control group are colored only if the difference is reliable.
    private func crowd(_ arm: ArmResult, id: String) -> HTML {
        let own = arm.value ?? 0
        let tone = self.experiment.tone(of: arm)
        let other = tone.isEmpty ? own : self.arms[0].value ?? own
        return """
            <svg class="\(tone)" viewBox="0 0 500 200" aria-hidden="true"><defs><pattern id="\(id)" width="10" height="10" \
            patternUnits="userSpaceOnUse"><path d="M0 10H10V0"/></pattern></defs><rect width="500" height="200"/>\
            <path class="gap" d="\(Self.outline(max(own, other)))"/><path class="hit" d="\(Self.outline(min(own, other)))"/>\
            <rect width="500" height="200" fill="url(#\(id))"/></svg>
            """
    }

    /// A path around a share of the squares, in rows of 50.
    private static func outline(_ share: Double) -> String {
        let squares = Int(exactly: (min(1, max(0, share)) * 1_000).rounded()) ?? 0
        return "M0 0H500V\(squares / 50 * 10)H\(squares % 50 * 10)v10H0z"
    }
}

extension Experiment {
    /// The class that colors a reliable difference: `better`, `worse`, or none.
    func tone(of arm: ArmResult) -> String {
        self.result?.isReliable == true && [.better, .worse].contains(arm.finding)
            ? arm.finding.rawValue : ""
    }
}
