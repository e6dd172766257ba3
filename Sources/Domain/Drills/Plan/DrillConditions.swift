/// What a cluster must be like before a drill.
package struct DrillConditions: Sendable {
    /// How a node is before the drill.
    package struct Node: Sendable {
        package var node: DrillNode
        /// Whether it has a leader and every change.
        package var isHealthy: Bool
        /// Whether it lets operators inject faults; `nil` when it gave no answer.
        package var allowsDrills: Bool?

        package init(_ node: DrillNode, isHealthy: Bool, allowsDrills: Bool?) {
            self.node = node
            self.isHealthy = isHealthy
            self.allowsDrills = allowsDrills
        }
    }

    package var nodes: [Node]
    /// Whether the key of the certificate authority is at hand.
    package var hasAuthority: Bool
    /// The ids of the running nodes that do not reach each other.
    package var brokenLinks: [(first: UInt64, second: UInt64)] = []

    package init(nodes: [Node], hasAuthority: Bool) {
        self.nodes = nodes
        self.hasAuthority = hasAuthority
    }

    /// What is missing for a drill, each with what to do.
    package func problems(for plan: DrillPlan) -> [String] {
        var problems: [String] = []
        if self.nodes.count < plan.nodes {
            problems.append(
                "the drill needs \(plan.nodes) voters, and the cluster has \(self.nodes.count)"
            )
        }
        if !self.nodes.contains(where: \.node.isLeader) {
            problems.append("the cluster has no leader: see 'bandera cluster status'")
        }
        let sick = self.nodes.filter { !$0.isHealthy }.map(\.node.name)
        if !sick.isEmpty {
            problems.append(
                "not healthy: \(sick.joined(separator: ", ")); see 'bandera cluster status'"
            )
        }
        problems += self.brokenLinks.map {
            "the link between nodes \($0.first) and \($0.second) is broken: see 'bandera cluster status'"
        }
        if plan.load.relays > 0, !self.hasAuthority {
            problems.append(
                "the drill issues certificates for its relays: give the key of the CA with --ca-key"
            )
        }
        return problems + (plan.needsPermission ? self.faultProblems(for: plan) : [])
    }

    private func faultProblems(for plan: DrillPlan) -> [String] {
        var problems: [String] = []
        let silent = self.nodes.filter { $0.isHealthy && $0.allowsDrills == nil }.map(\.node.name)
        if !silent.isEmpty {
            problems.append(
                "no answer from \(silent.joined(separator: ", ")): see 'bandera cluster status'"
            )
        }
        let strict = self.nodes.filter { $0.allowsDrills == false }.map(\.node.name)
        if !strict.isEmpty {
            problems.append(
                "drills are not allowed on \(strict.joined(separator: ", ")): set \"drills\": true "
                    + "in the configuration of every node, and restart the nodes one by one"
            )
        }
        for step in plan.steps {
            let targets = step.target.nodes(among: self.nodes.map(\.node))
            if targets.isEmpty {
                problems.append("the cluster has no node that is '\(step.target.text)'")
            }
            if step.fault == .expireCertificate, !self.hasAuthority {
                problems.append(
                    "the drill issues a certificate: give the key of the CA with --ca-key"
                )
            }
            if step.fault == .isolate, targets.count == self.nodes.count {
                problems.append("'\(step.target.text)' leaves no node to be isolated from")
            }
        }
        problems += self.linkProblems(for: plan)
        let clocks = plan.steps.filter { $0.fault == .clock }
        if self.mostFailing(in: clocks) > (self.nodes.count - 1) / 2 {
            problems.append(
                "most clocks would be wrong at one time: that changes the cluster's time, and with it "
                    + "releases and tokens of all organizations"
            )
        }
        let expectsWrites = plan.objectives.limits[.withoutWrites] != nil
        let mostFailing = self.mostFailing(in: plan.steps.filter(\.fault.removesNode))
        if expectsWrites, mostFailing * 2 >= self.nodes.count {
            problems.append(
                "the drill expects writes to continue, but \(mostFailing) of "
                    + "\(self.nodes.count) nodes would fail at one time: the others are no majority; if "
                    + "that is what you want, set the objective 'without_writes: none'"
            )
        }
        return problems
    }

    private func linkProblems(for plan: DrillPlan) -> [String] {
        let voters = self.nodes.map(\.node)
        var problems: [String] = []
        if plan.distances?.pairs(among: voters.map(\.region)).isEmpty == true {
            problems.append(
                "the drill adds round trips between regions, and the cluster has only one"
            )
        }
        for step in plan.steps where step.fault.concernsLinks {
            let all = step.target.nodes(among: voters)
            let nodes = step.target == .each ? Array(all.prefix(1)) : all
            let peers = step.peers(of: nodes, among: voters)
            let ends = "'\(step.target.text)' and '\((step.peers ?? .all).text)'"
            if peers.isEmpty, !nodes.isEmpty { problems.append("there is no link between \(ends)") }
            guard step.fault == .cutLink, plan.objectives.limits[.withoutWrites] != nil else {
                continue
            }
            let hasMajority = voters.contains { one in
                let reached = voters.count { other in
                    one == other
                        || !(nodes.contains(one) && peers.contains(other)
                            || nodes.contains(other) && peers.contains(one))
                }
                return reached * 2 > voters.count
            }
            if !hasMajority {
                problems.append(
                    "without the links between \(ends), no node reaches a majority; if that is what you "
                        + "want, set the objective 'without_writes: none'"
                )
            }
        }
        return problems
    }

    /// How many nodes have one of these faults at one time.
    private func mostFailing(in steps: [DrillStep]) -> Int {
        let nodes = self.nodes.map(\.node)
        return steps.map { begun in
            let others = steps.filter { step in
                // When the last of them has had its turn is not known before.
                let end = step.target == .each ? Int64.max : step.after + step.duration
                return (step.after..<end).contains(begun.after)
            }
            let together = others.filter { $0.target != .each }
            let failing = Set(together.flatMap { $0.target.nodes(among: nodes).map(\.id) })
            return failing.count + others.count - together.count
        }.max() ?? 0
    }
}
