internal import Flags

/// Release plans as people write them on a command line: `5%:30m, 25%:1h:approvals=1, 100%`.
enum PlanText {
    /// Reads the steps, which are separated by commas.
    static func plan(_ text: String) throws(CommandFailure) -> ReleasePlan {
        var steps: [ReleaseStep] = []
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            steps.append(try self.step(part.trimmingSpaces))
        }
        if let last = steps.last, last.approvals > 0 { throw self.lateApproval(last, of: steps) }
        return ReleasePlan(steps: steps)
    }

    /// A step is served while it waits, so nothing is left to approve in the last one.
    private static func lateApproval(
        _ last: ReleaseStep,
        of steps: [ReleaseStep]
    ) -> CommandFailure {
        var last = last
        var steps = Array(steps.dropLast())
        if steps.isEmpty { steps.append(ReleaseStep(rollout: RolloutPercentage(thousandths: 0))) }
        steps[steps.count - 1].approvals = max(steps[steps.count - 1].approvals, last.approvals)
        last.approvals = 0
        let right = (steps + [last]).map(self.text).joined(separator: ", ")
        return .usage(
            "the last step cannot wait for approvals: a step takes effect first and then waits",
            next: "to have '\(self.text(last))' approved, put the approvals into the step before "
                + "it: --steps '\(right)'"
        )
    }

    /// Reads parts that are separated by colons: a share, a hold, and what else it waits for.
    private static func step(_ text: String) throws(CommandFailure) -> ReleaseStep {
        var step = ReleaseStep()
        guard !text.isEmpty else { throw self.invalid(text, part: text) }
        for part in text.split(separator: ":", omittingEmptySubsequences: false) {
            let part = part.trimmingSpaces
            if part.hasSuffix("%") {
                step.rollout = try FlagFields.rollout(part)
            } else if part == "manual" {
                step.isManual = true
            } else if let equals = part.firstIndex(of: "=") {
                try self.assign(
                    String(part[..<equals]),
                    String(part[part.index(after: equals)...]),
                    to: &step,
                    of: text
                )
            } else if let milliseconds = try? HoldText.milliseconds(part) {
                step.holdMilliseconds = milliseconds
            } else if step == ReleaseStep(), let rollout = try? FlagFields.rollout(part) {
                step.rollout = rollout
            } else {
                throw self.invalid(text, part: part)
            }
        }
        return step
    }

    private static func assign(
        _ name: String,
        _ value: String,
        to step: inout ReleaseStep,
        of text: String
    ) throws(CommandFailure) {
        // Commas separate steps, so lists within a step are joined by plus signs.
        let names = value.split(separator: "+").map(String.init)
        switch name {
        case "approvals":
            guard let count = UInt32(value) else { throw self.invalid(text, part: value) }
            step.approvals = count
        case "evaluations":
            guard let count = UInt64(value) else { throw self.invalid(text, part: value) }
            step.evaluationsMin = count
        case "regions": step.regions = names
        case "plans": step.audience = step.audience.with { $0.plans = names }
        case "roles": step.audience = step.audience.with { $0.roles = names }
        case "companies": step.audience = step.audience.with { $0.companies = names }
        default: throw self.invalid(text, part: "\(name)=\(value)")
        }
    }

    private static func invalid(_ step: String, part: String) -> CommandFailure {
        .usage(
            "invalid part '\(part)' in step '\(step)': a step has a percentage, a duration and "
                + "conditions, separated by colons, such as 25%:1h:approvals=1 or 5%:manual"
        )
    }

    /// A step as it is written here.
    static func text(_ step: ReleaseStep) -> String {
        var parts: [String] = []
        if let rollout = step.rollout { parts.append("\(rollout)%") }
        if let hold = HoldText.text(milliseconds: step.holdMilliseconds) { parts.append(hold) }
        if step.isManual { parts.append("manual") }
        if step.approvals > 0 { parts.append("approvals=\(step.approvals)") }
        if step.evaluationsMin > 0 { parts.append("evaluations=\(step.evaluationsMin)") }
        let lists = [
            ("regions", step.regions), ("plans", step.audience?.plans ?? []),
            ("roles", step.audience?.roles ?? []), ("companies", step.audience?.companies ?? []),
        ]
        for (name, names) in lists where !names.isEmpty {
            parts.append("\(name)=\(names.joined(separator: "+"))")
        }
        return parts.joined(separator: ":")
    }
}

extension Audience? {
    fileprivate func with(_ change: (inout Audience) -> Void) -> Audience {
        var audience = self ?? Audience()
        change(&audience)
        return audience
    }
}
