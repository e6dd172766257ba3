extension DrillWords {
    /// The name of a measure, as objectives are listed.
    package func name(of measure: DrillMeasure) -> String {
        switch measure {
        case .writesLost:
            self.either("Acknowledged writes lost", "Escrituras confirmadas perdidas")
        case .writesFailed:
            self.either("Failed writes", "Escrituras fallidas")
        case .writesAccepted:
            self.either("Writes accepted during the fault", "Escrituras aceptadas durante la falla")
        case .withoutWrites:
            self.either("Longest time without writes", "Tiempo máximo sin escrituras")
        case .withoutLeader:
            self.either(
                "Longest time of a node without a leader",
                "Tiempo máximo de un nodo sin líder"
            )
        case .leaderChanges: self.either("Leader changes", "Cambios de líder")
        case .pushesMissed:
            self.either("Changes not delivered", "Cambios no entregados")
        case .pushesRepeated:
            self.either("Changes delivered twice", "Cambios entregados dos veces")
        case .pushDelay:
            self.either("Longest delay of a change", "Mayor retraso de un cambio")
        case .evaluationsFailed:
            self.either("Failed evaluations", "Evaluaciones fallidas")
        case .clientsBack:
            self.either("Longest client downtime", "Tiempo máximo sin conexión")
        case .converged:
            self.either("Time to converge after recovery", "Tiempo de convergencia tras la falla")
        case .recordsDiffer:
            self.either("Nodes with different records", "Nodos con registros distintos")
        case .damageUnnoticed:
            self.either("Nodes with undetected damage", "Nodos con daños no detectados")
        case .snapshotsMissing:
            self.either("Nodes without their snapshot", "Nodos sin su snapshot")
        case .rollbacksMisreported:
            self.either("Rollbacks reported wrongly", "Rollbacks mal informados")
        case .rollbackDelay:
            self.either("Added wait of a rollback", "Espera adicional de un rollback")
        }
    }

    /// The name of a fault, as in a legend.
    package func name(of fault: DrillFault, _ direction: CutDirection = .both) -> String {
        switch (fault, direction) {
        case (.kill, _): self.either("Process killed", "Proceso terminado")
        case (.pause, _): self.either("Process paused", "Proceso en pausa")
        case (.restart, _): self.either("Restart", "Reinicio")
        case (.transfer, _): self.either("Leadership transfer", "Cambio de líder")
        case (.isolate, .both): self.either("Network isolation", "Aislamiento de red")
        case (.isolate, .outgoing):
            self.either("Outgoing traffic blocked", "Tráfico de salida bloqueado")
        case (.isolate, .incoming):
            self.either("Incoming traffic blocked", "Tráfico de entrada bloqueado")
        case (.cutLink, _): self.either("Broken link", "Enlace roto")
        case (.delay, _): self.either("Network delay", "Retraso de red")
        case (.loss, _): self.either("Packet loss", "Pérdida de paquetes")
        case (.slowDisk, _): self.either("Slow disk", "Disco lento")
        case (.fullDisk, _): self.either("Full disk", "Disco lleno")
        case (.clock, _): self.either("Clock skew", "Reloj adelantado")
        case (.corruptLog, _): self.either("Damaged log", "Log dañado")
        case (.expireCertificate, _): self.either("Expired certificate", "Certificado vencido")
        case (.killRelay, _): self.either("Relay killed", "Relay terminado")
        case (.greedy, _): self.either("Greedy organization", "Organización acaparadora")
        case (.nothing, _): self.either("No fault", "Sin falla")
        }
    }

    /// How a drill ended, in one word.
    package func name(of verdict: DrillReport.Verdict) -> String {
        switch verdict {
        case .passed: self.either("Passed", "Aprobado")
        case .failed: self.either("Failed", "No aprobado")
        case .stopped: self.either("Stopped", "Detenido")
        }
    }
}
