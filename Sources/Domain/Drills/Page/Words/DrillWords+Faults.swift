extension DrillWords {
    /// What a drill did: `killed the leader, node-2`; faults of the same kind are told together.
    func deeds(of report: DrillReport) -> String {
        var faults: [DrillReport.Fault] = []
        for fault in report.faults {
            let index = faults.firstIndex { earlier in
                (earlier.fault, earlier.direction, earlier.amount)
                    == (fault.fault, fault.direction, fault.amount)
                    && earlier.percent == fault.percent && earlier.peers == fault.peers
            }
            if let index {
                let known = faults[index].nodes
                faults[index].nodes += fault.nodes.filter { !known.contains($0) }
            } else {
                faults.append(fault)
            }
        }
        return self.list(faults.map { self.deed($0, in: report) })
    }

    /// What was done to the nodes of one fault.
    private func deed(_ fault: DrillReport.Fault, in report: DrillReport) -> String {
        let nodes = self.names(ofNodes: fault.nodes, in: report)
        let amount = self.duration(milliseconds: Double(fault.amount))
        let leader = self.leader(at: fault.from, in: report)
        let isLeader = leader.map { fault.nodes == [$0] } ?? false
        // Spanish joins the preposition with the article.
        let object =
            isLeader
            ? self.either("the leader, \(nodes)", "al líder, \(nodes)")
            : self.either(nodes, "a \(nodes)")
        let of =
            isLeader
            ? self.either("the leader, \(nodes)", "del líder, \(nodes)")
            : self.either(nodes, "de \(nodes)")
        let peers = self.names(ofNodes: fault.peers ?? [], in: report)
        let traffic =
            Set(fault.nodes) == Set(fault.peers ?? [])
            ? self.either("traffic between \(nodes)", "tráfico entre \(nodes)")
            : self.either(
                "traffic of \(of)\(isLeader ? "," : "") with \(peers)",
                "tráfico \(of)\(isLeader ? "," : "") con \(peers)"
            )
        let percent = fault.percent ?? 0
        return switch (fault.fault, fault.direction) {
        case (.kill, _): self.either("killed \(object)", "detuvo \(object)")
        case (.pause, _): self.either("paused \(object)", "pausó \(object)")
        case (.restart, _): self.either("restarted \(object)", "reinició \(object)")
        case (.transfer, _):
            self.either("transferred leadership from \(of)", "transfirió el liderazgo \(of)")
        case (.isolate, .both):
            self.either("isolated \(object) from the network", "aisló de la red \(object)")
        case (.isolate, .outgoing):
            self.either("blocked outgoing traffic of \(of)", "bloqueó el tráfico de salida \(of)")
        case (.isolate, .incoming):
            self.either("blocked incoming traffic of \(of)", "bloqueó el tráfico de entrada \(of)")
        case (.cutLink, _): self.either("blocked the \(traffic)", "bloqueó el \(traffic)")
        case (.delay, _):
            self.either("delayed the \(traffic) by \(amount)", "retrasó \(amount) el \(traffic)")
        case (.loss, _):
            self.either(
                "dropped \(percent) % of the \(traffic)",
                "descartó el \(percent) % del \(traffic)"
            )
        case (.slowDisk, _):
            self.either(
                "delayed disk writes of \(of) by \(amount)",
                "retrasó \(amount) las escrituras a disco \(of)"
            )
        case (.fullDisk, _): self.either("filled the disk of \(of)", "llenó el disco \(of)")
        case (.clock, _):
            self.either(
                "set the clock of \(of) ahead by \(amount)",
                "adelantó \(amount) el reloj \(of)"
            )
        case (.corruptLog, _): self.either("damaged the log of \(of)", "dañó el log \(of)")
        case (.expireCertificate, _):
            self.either("expired the certificate of \(of)", "hizo vencer el certificado \(of)")
        case (.killRelay, _):
            self.either(
                "killed a relay in the region of \(of)",
                "detuvo un relay de la región \(of)"
            )
        case (.greedy, _):
            self.either("sent costly requests to \(object)", "envió solicitudes costosas \(object)")
        case (.nothing, _):
            self.either("ran its load without a fault", "ejecutó su carga sin fallas")
        }
    }

    /// The node that led the cluster until a moment.
    func leader(at moment: Double, in report: DrillReport) -> UInt64? {
        report.timeline.last { $0.kind == .elected && $0.at < moment }?.node
            ?? report.nodes.first { $0.wasLeader }?.id
    }
}
