internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// The health of the cluster and its reason, as one node sees it.
struct ClusterHealth {
    /// Green, yellow or red.
    ///
    /// The raw value is the name of the class and of the icon.
    enum Level: String {
        case good, warn, bad
    }

    let status: StatusResponse
    let language: Language

    var level: Level {
        if self.leader == nil || self.lacksQuorum { return .bad }
        return self.unhealthy.isEmpty && self.status.findings.isEmpty ? .good : .warn
    }

    /// The leader, if it is reachable.
    var leader: NodeStatus? {
        self.status.nodes.first { $0.id == self.status.leader && $0.health != .unreachable }
    }

    var unhealthy: [NodeStatus] { self.status.nodes.filter { $0.health != .healthy } }

    /// The state in a few words.
    var headline: String {
        let say = self.language.either
        if self.mayBeCutOff {
            return self.lacksQuorum
                ? say("This node reaches no quorum", "Este nodo no alcanza un quórum")
                : say("This node reaches no leader", "Este nodo no alcanza a un líder")
        }
        if self.lacksQuorum {
            return say("Changes are blocked: no quorum", "Cambios bloqueados: no hay quórum")
        }
        let count = self.unhealthy.count + self.status.findings.count
        return switch self.level {
        case .bad: say("Changes are blocked: no leader", "Cambios bloqueados: no hay líder")
        case .good: say("Everything is working", "Todo funciona")
        case .warn where count == 1: say("Working, with one problem", "Funciona, con un problema")
        case .warn: say("Working, with \(count) problems", "Funciona, con \(count) problemas")
        }
    }

    /// How many nodes are healthy.
    var census: String {
        let say = self.language.either
        let all = self.status.nodes.count
        let healthy = all - self.unhealthy.count
        guard healthy == all else {
            return say("\(healthy) of \(all) nodes healthy", "\(healthy) de \(all) nodos sanos")
        }
        return all == 1
            ? say("The only node is healthy", "El único nodo está sano")
            : say("All \(all) nodes are healthy", "Los \(all) nodos están sanos")
    }

    /// What the state means for writes and for applications.
    var consequence: String {
        let say = self.language.either
        if self.level == .bad {
            let (needed, all) = (self.voters.count / 2 + 1, self.voters.count)
            let cause =
                self.lacksQuorum
                ? say(
                    "Writes need \(needed) of \(all) nodes.",
                    "Las escrituras requieren \(needed) de \(all) nodos."
                )
                : say(
                    "Writes resume after the election.",
                    "Las escrituras siguen tras la elección."
                )
            let limit = say(
                "This is only this node's view: the others may still accept changes. Check on another node. ",
                "Esta es solo la vista de este nodo: los demás quizá aún acepten cambios. Revisa en otro nodo. "
            )
            return (self.mayBeCutOff ? limit : "") + cause
                + say(
                    " Applications keep using their last flags.",
                    " Las aplicaciones siguen usando sus últimos flags."
                )
        }
        return switch self.spare {
        case ...0:
            say(
                "The next node failure can stop writes.",
                "La próxima falla de un nodo puede detener las escrituras."
            )
        case 1:
            say("Writes continue if one node fails.", "Las escrituras continúan si falla un nodo.")
        default:
            say(
                "Writes continue if \(self.spare) nodes fail.",
                "Las escrituras continúan si fallan \(self.spare) nodos."
            )
        }
    }

    /// The state of a node in a word or two.
    func state(of node: NodeStatus) -> String {
        let say = self.language.either
        return switch (node.health, node.condition) {
        case (.healthy, _): say("healthy", "sano")
        case (.unreachable, _) where self.mayBeCutOff:
            say("unreachable from this node", "sin conexión con este nodo")
        case (.unreachable, _): say("unreachable", "sin conexión")
        case (_, .diskFull): say("out of disk space", "sin espacio en disco")
        case (_, .noLeader): say("without a leader", "sin líder")
        case (.lagging, _): say("behind", "atrasado")
        case (.unknown, _): say("not reporting", "sin reportar")
        }
    }

    /// Whether the nodes that this one does not reach may have a leader.
    private var mayBeCutOff: Bool {
        self.leader == nil && self.voters.contains { $0.health == .unreachable }
    }

    /// Includes unreachable learners, because their role is unknown.
    private var voters: [NodeStatus] { self.status.nodes.filter { $0.role != .learner } }

    /// The number of voters that can acknowledge writes, beyond a majority.
    private var spare: Int {
        let able = self.voters.count { $0.health != .unreachable && $0.condition != .diskFull }
        return able - (self.voters.count / 2 + 1)
    }

    /// A leader steps down when it reaches no majority, so having one outweighs this node's count.
    private var lacksQuorum: Bool {
        self.spare < 0 && (self.leader == nil || self.voters.contains { $0.condition == .diskFull })
    }
}
