import BanderaReleases
import Flags
import WireTestKit

extension Chance {
    mutating func plan() -> ReleasePlan {
        ReleasePlan(
            steps: self.list {
                ReleaseStep(
                    rollout: $0.flip() ? $0.rollout() : nil,
                    audience: $0.flip() ? ($0.flip() ? Audience() : $0.audience()) : nil,
                    regions: $0.strings(),
                    holdMilliseconds: Int64.random(in: .min ... .max, using: &$0),
                    approvals: $0.number(),
                    evaluationsMin: $0.next()
                )
            }
        )
    }

    mutating func release() -> Release {
        Release(
            id: self.revision(),
            environment: self.environment(),
            flag: FlagKey(self.string()),
            plan: self.plan(),
            state: self.any(Release.State.self),
            step: self.number(),
            stepStartedAt: self.time(),
            pausedAt: self.flip() ? self.time() : nil,
            approvals: self.list {
                $0.approval()
            },
            evaluationsBefore: self.next(),
            startedBy: self.string(),
            startedAt: self.time(),
            finishedAt: self.flip() ? self.time() : nil,
            revision: self.revision(),
            startedWith: self.string()
        )
    }

    mutating func approval() -> Release.Approval {
        Release.Approval(
            step: self.number(),
            actor: self.string(),
            time: self.time(),
            token: self.string()
        )
    }

    mutating func proposal() -> Proposal {
        Proposal(
            id: self.revision(),
            environment: self.environment(),
            kind: self.string(),
            subject: self.string(),
            action: self.string(),
            basedOn: self.revision(),
            flag: self.flip() ? self.definition() : nil,
            segment: self.flip() ? self.segmentDefinition() : nil,
            plan: self.flip() ? self.plan() : nil,
            setting: self.flip() ? self.tenantEnvironment() : nil,
            state: self.any(Proposal.State.self),
            reason: self.string(),
            proposedBy: self.string(),
            proposedWith: self.string(),
            proposedAt: self.time(),
            approvals: self.list { $0.approval() },
            finishedAt: self.flip() ? self.time() : nil,
            finishedBy: self.string(),
            revision: self.revision()
        )
    }

    mutating func delivery() -> Alert.Delivery {
        Alert.Delivery(
            region: self.string(),
            node: self.next(),
            watchers: self.number(),
            acknowledged: self.number(),
            milliseconds: self.number()
        )
    }

    mutating func alert() -> Alert {
        Alert(
            id: self.revision(),
            environment: self.environment(),
            flag: FlagKey(self.string()),
            kind: self.any(Alert.Kind.self),
            message: self.string(),
            raisedAt: self.time(),
            raisedBy: self.string(),
            acknowledgedAt: self.flip() ? self.time() : nil,
            acknowledgedBy: self.string(),
            deliveries: self.list { $0.delivery() }
        )
    }
}
