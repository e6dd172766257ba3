extension DrillWords {
    /// The sentence that answers how the drill ended.
    package func verdict(of report: DrillReport) -> String {
        let name = self.name(of: report.verdict)
        switch report.verdict {
        case .passed:
            guard !report.objectives.isEmpty else { return name }
            let lost = report.objectives.first { $0.measure == .writesLost }
            let text =
                report.writes.acknowledged > 0 && lost?.value == 0
                ? self.either(
                    "no acknowledged write was lost",
                    "no se perdió ninguna escritura confirmada"
                )
                : self.either("all objectives were met", "se cumplieron todos los objetivos")
            return "\(name): \(text)"
        case .failed:
            // Objectives are in the order of their measures, the gravest first.
            guard let objective = report.objectives.first(where: { !$0.isMet }) else { return name }
            return "\(name): \(self.breach(of: objective))"
        case .stopped:
            return "\(name): \(self.either("the drill did not finish", "el simulacro no terminó"))"
        }
    }

    /// What the drill did, and what came of it.
    package func summary(of report: DrillReport) -> String {
        var sentences: [String] = []
        if !report.faults.isEmpty {
            sentences.append(
                self.either("The drill", "El simulacro") + " \(self.deeds(of: report))."
            )
        }
        sentences.append(self.recovery(of: report))
        let unmet = report.objectives.count { !$0.isMet }
        if unmet > 0 {
            let all = self.number(report.objectives.count)
            sentences.append(
                self.counted(
                    Double(unmet),
                    self.either(
                        "# of \(all) objectives was not met.",
                        "No se cumplió # de \(all) objetivos."
                    ),
                    self.either(
                        "# of \(all) objectives were not met.",
                        "No se cumplieron # de \(all) objetivos."
                    )
                )
            )
        }
        if !report.reason.isEmpty {
            sentences.append(self.either("Reason: ", "Motivo: ") + self.reason(report.reason))
        }
        return sentences.filter { !$0.isEmpty }.joined(separator: " ")
    }

    /// The network of the drill: where its clients ran, and which distances it added.
    package func network(of report: DrillReport) -> String {
        let clients = self.either(
            "The clients of all regions ran on one machine, and had its latency to the nodes.",
            "Los clientes de todas las regiones se ejecutaron en una máquina y tuvieron su latencia a los nodos."
        )
        guard let pairs = report.roundTrips else { return clients }
        let times = self.list(pairs.map(self.roundTrip))
        return self.either(
            "Round trips added between nodes: \(times). \(clients)",
            "Tiempos de ida y vuelta agregados entre nodos: \(times). \(clients)"
        )
    }

    /// The distance of two regions: `MX–CO 40 ms`.
    package func roundTrip(_ pair: RegionDistances.Pair) -> String {
        "\(Self.line(pair.from))–\(Self.line(pair.to)) \(self.number(pair.milliseconds)) ms"
    }

    /// How the cluster went on: with which leader, and how long it took.
    private func recovery(of report: DrillReport) -> String {
        guard let election = report.timeline.first(where: { $0.kind == .elected && $0.at >= 0 }),
            let node = election.node.map({ self.name(ofNode: $0, in: report) })
        else { return "" }
        let faults = report.timeline.filter { $0.kind == .injected && $0.at <= election.at }
        let loss =
            faults.last { $0.node != nil && $0.node == self.leader(at: $0.at, in: report) }
            ?? faults.last
        let time = self.duration(milliseconds: election.at - (loss?.at ?? 0))
        let continued = report.timeline.contains { $0.kind == .firstWrite }
        return self.either(
            "\(node) became leader after \(time)\(continued ? ", and writes continued" : "").",
            "\(node) fue líder tras \(time)\(continued ? " y las escrituras continuaron" : "")."
        )
    }

    /// What went wrong when an objective was not met, as a part of a sentence.
    package func breach(of objective: DrillReport.Objective) -> String {
        guard let value = objective.value else { return self.absence(of: objective.measure) }
        func counted(_ one: (String, String), _ many: (String, String)) -> String {
            self.counted(value, self.either(one.0, one.1), self.either(many.0, many.1))
        }
        return switch objective.measure {
        case .withoutWrites, .withoutLeader, .pushDelay, .clientsBack, .converged, .rollbackDelay:
            self.lateness(objective.measure, self.duration(milliseconds: value))
        case .writesLost:
            counted(
                ("# acknowledged write was lost", "se perdió # escritura confirmada"),
                ("# acknowledged writes were lost", "se perdieron # escrituras confirmadas")
            )
        case .writesFailed:
            counted(
                ("# write failed", "falló # escritura"),
                ("# writes failed", "fallaron # escrituras")
            )
        case .writesAccepted:
            counted(
                ("# write was accepted during the fault", "se aceptó # escritura durante la falla"),
                (
                    "# writes were accepted during the fault",
                    "se aceptaron # escrituras durante la falla"
                )
            )
        case .leaderChanges:
            counted(
                ("the leader changed # time", "el líder cambió # vez"),
                ("the leader changed # times", "el líder cambió # veces")
            )
        case .pushesMissed:
            counted(
                ("# change was not delivered", "no se entregó # cambio"),
                ("# changes were not delivered", "no se entregaron # cambios")
            )
        case .pushesRepeated:
            counted(
                ("# change was delivered twice", "# cambio se entregó dos veces"),
                ("# changes were delivered twice", "# cambios se entregaron dos veces")
            )
        case .evaluationsFailed:
            counted(
                ("# evaluation failed", "falló # evaluación"),
                ("# evaluations failed", "fallaron # evaluaciones")
            )
        case .recordsDiffer:
            counted(
                ("# node has different records", "# nodo tiene registros distintos"),
                ("# nodes have different records", "# nodos tienen registros distintos")
            )
        case .damageUnnoticed:
            counted(
                ("# node did not detect its damage", "# nodo no detectó sus daños"),
                ("# nodes did not detect their damage", "# nodos no detectaron sus daños")
            )
        case .rollbacksMisreported:
            counted(
                ("# rollback was reported wrongly", "# rollback se informó mal"),
                ("# rollbacks were reported wrongly", "# rollbacks se informaron mal")
            )
        case .snapshotsMissing:
            counted(
                ("# node did not receive a snapshot", "# nodo no recibió un snapshot"),
                ("# nodes did not receive a snapshot", "# nodos no recibieron un snapshot")
            )
        }
    }

    /// What took too long.
    private func lateness(_ measure: DrillMeasure, _ time: String) -> String {
        switch measure {
        case .withoutWrites:
            self.either("no writes for \(time)", "\(time) sin escrituras")
        case .withoutLeader:
            self.either("a node had no leader for \(time)", "un nodo estuvo \(time) sin líder")
        case .pushDelay:
            self.either(
                "a client had a change \(time) late",
                "un cliente tuvo un cambio \(time) tarde"
            )
        case .clientsBack:
            self.either(
                "a client had no connection for \(time)",
                "un cliente estuvo \(time) sin conexión"
            )
        case .converged:
            self.either("nodes converged after \(time)", "los nodos convergieron tras \(time)")
        case .rollbackDelay:
            self.either("a rollback waited \(time) longer", "un rollback esperó \(time) más")
        default: time
        }
    }

    /// What it means that there is no value.
    private func absence(of measure: DrillMeasure) -> String {
        switch measure {
        case .clientsBack:
            self.either("not all clients reconnected", "no todos los clientes se reconectaron")
        case .converged: self.either("the nodes did not converge", "los nodos no convergieron")
        case .withoutWrites:
            self.either("no write was acknowledged", "no se confirmó ninguna escritura")
        case .recordsDiffer:
            self.either("records were not compared", "no se compararon los registros")
        default:
            self.either("an objective was not measured", "no se midió un objetivo")
        }
    }
}
