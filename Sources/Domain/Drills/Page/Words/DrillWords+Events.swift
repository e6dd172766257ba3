extension DrillWords {
    /// What happened, in one or two sentences.
    package func sentence(for event: DrillReport.Event, in report: DrillReport) -> String {
        let detail = self.detail(of: event, in: report)
        let headline = self.headline(of: event, in: report)
        return detail.isEmpty ? headline : "\(headline) \(detail)"
    }

    /// The first sentence about an event.
    package func headline(of event: DrillReport.Event, in report: DrillReport) -> String {
        let node = self.node(of: event, in: report)
        let text =
            switch event.kind {
            case .injected: self.beginning(of: event, on: node)
            case .noticed:
                self.either(
                    "\(node) detected the loss of the leader",
                    "\(node) detectó la pérdida del líder"
                )
            case .elected: self.either("\(node) became leader", "\(node) es el nuevo líder")
            case .firstWrite:
                self.either("First write acknowledged", "Primera escritura confirmada")
            case .clientsBack:
                self.either("All clients reconnected", "Todos los clientes se reconectaron")
            case .healed: self.end(of: event, on: node, in: report)
            case .caughtUp:
                self.either(
                    "\(node) has all revisions again",
                    "\(node) tiene de nuevo todas las revisiones"
                )
            case .converged:
                self.either(
                    "All nodes have the same revision",
                    "Todos los nodos tienen la misma revisión"
                )
            case .clientsHome:
                self.either(
                    "All clients are back in their region",
                    "Todos los clientes volvieron a su región"
                )
            case .stopped: self.either("Drill stopped", "Simulacro detenido")
            case .found: self.either("\(node) reported damage", "\(node) reportó daños")
            }
        // A name keeps its letters, also where a sentence begins with it.
        return "\(event.node == nil ? self.capitalized(text) : text)."
    }

    /// What else is to be said about an event; empty as a rule.
    package func detail(of event: DrillReport.Event, in report: DrillReport) -> String {
        switch event.kind {
        case .injected where event.text != DrillFault.killRelay.rawValue:
            let wasLeader = event.node != nil && event.node == self.leader(at: event.at, in: report)
            return wasLeader ? self.either("It was the leader.", "Era el líder.") : ""
        case .stopped: return self.reason(event.text)
        case .found: return self.capitalized(Self.line(event.text))
        default: return ""
        }
    }

    /// A reason to stop: a measure by its name, anything else as it is.
    func reason(_ text: String) -> String {
        DrillMeasure(rawValue: text).map { measure in
            self.either("Limit exceeded: ", "Límite superado: ") + self.name(of: measure) + "."
        } ?? Self.line(text)
    }

    private func node(of event: DrillReport.Event, in report: DrillReport) -> String {
        event.node.map { self.name(ofNode: $0, in: report) } ?? self.either("a node", "un nodo")
    }

    private func beginning(of event: DrillReport.Event, on node: String) -> String {
        switch DrillFault(rawValue: event.text) {
        case .kill: self.either("\(node) killed", "\(node) detenido")
        case .pause: self.either("\(node) paused", "\(node) en pausa")
        case .restart:
            self.either("\(node) stopped for a restart", "\(node) detenido para reiniciar")
        case .transfer: self.either("\(node) handed over leadership", "\(node) cedió el liderazgo")
        case .isolate: self.either("\(node) isolated from the network", "\(node) aislado de la red")
        case .cutLink: self.either("Link of \(node) cut", "Enlace de \(node) cortado")
        case .delay: self.either("Network of \(node) slowed down", "Red de \(node) ralentizada")
        case .loss: self.either("Packet loss at \(node)", "Pérdida de paquetes en \(node)")
        case .slowDisk: self.either("Disk of \(node) slowed down", "Disco de \(node) ralentizado")
        case .fullDisk: self.either("Disk of \(node) full", "Disco de \(node) lleno")
        case .clock: self.either("Clock of \(node) set ahead", "Reloj de \(node) adelantado")
        case .corruptLog: self.either("Log of \(node) damaged", "Log de \(node) dañado")
        case .expireCertificate:
            self.either("Certificate of \(node) expired", "Certificado de \(node) vencido")
        case .killRelay:
            self.either(
                "Relay in the region of \(node) killed",
                "Relay de la región de \(node) detenido"
            )
        case .greedy:
            self.either(
                "Costly requests to \(node) began",
                "Empezaron las solicitudes costosas a \(node)"
            )
        case .nothing: self.either("No fault, only load", "Sin falla, solo carga")
        case nil: self.either("Fault on \(node): ", "Falla en \(node): ") + Self.line(event.text)
        }
    }

    private func end(
        of event: DrillReport.Event,
        on node: String,
        in report: DrillReport
    ) -> String {
        // Several faults of a node may overlap: the one that ended nearest to the event is meant.
        let fault =
            DrillFault(rawValue: event.text)
            ?? report.faults.filter { fault in event.node.map { fault.nodes.contains($0) } ?? true }
            .min { abs($0.to - event.at) < abs($1.to - event.at) }?.fault
        return switch fault {
        case .kill, .restart, .corruptLog: self.either("\(node) restarted", "\(node) reiniciado")
        case .pause: self.either("\(node) resumed", "\(node) reanudado")
        case .isolate, .cutLink, .delay, .loss:
            self.either("Network of \(node) restored", "Red de \(node) restablecida")
        case .slowDisk, .fullDisk:
            self.either("Disk of \(node) restored", "Disco de \(node) restablecido")
        case .clock: self.either("Clock of \(node) corrected", "Reloj de \(node) corregido")
        case .expireCertificate:
            self.either("Certificate of \(node) renewed", "Certificado de \(node) renovado")
        case .killRelay:
            self.either(
                "Relay in the region of \(node) restarted",
                "Relay de la región de \(node) reiniciado"
            )
        case .greedy:
            self.either(
                "Costly requests to \(node) ended",
                "Terminaron las solicitudes costosas a \(node)"
            )
        case .transfer, .nothing, nil:
            self.either("Fault on \(node) ended", "Terminó la falla de \(node)")
        }
    }
}
