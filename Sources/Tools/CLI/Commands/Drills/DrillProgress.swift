internal import DrillRunner
internal import Drills

/// What a drill is doing, on standard error.
enum DrillProgress {
    static func say(_ text: String) { StandardStreams.error("\(text)\n") }

    static func say(_ plan: DrillPlan, _ phase: DrillPhase) {
        self.say("\(plan.name): \(self.text(plan, phase))")
    }

    private static func text(_ plan: DrillPlan, _ phase: DrillPhase) -> String {
        switch phase {
        case .checking: "checking the cluster"
        case .loading where plan.load.watchers > 0:
            "connecting clients and \(plan.load.watchers) subscribers"
        case .loading: "connecting clients"
        case .quiet: "measuring without a fault"
        case .failing(let fault, let nodes): "\(fault.rawValue) \(Texts.nodes(nodes))"
        case .healing: "waiting until all nodes are well"
        case .awaiting(let nodes):
            nodes.isEmpty
                ? "waiting until all nodes have every change"
                : "waiting for \(Texts.nodes(nodes))"
        case .lost(let nodes):
            "\(Texts.nodes(nodes)) did not return: look at the log, and start what does not run"
        case .verifying: "waiting for clients to return, and comparing the nodes"
        }
    }
}
