extension DrillWords {
    /// Headings and the heads of columns.
    package enum Label: CaseIterable, Sendable {
        case drill, hypothesis
        case objectives, objective, limit, measured, result, met, notMet
        case faults, fault, nodes, start, duration
        case writeThroughput, writesPerSecond, errors, retried, failed
        case latency, median, slowest
        case evaluations, answered
        case timeline
        case rollbacks, load, requests, idleMedian, loadedMedian, idleMax, loadedMax, ratio
        case clients, region, from, to, moved, downtime, returned, notReturned
        case writesByNode, node, leader, acknowledged, found, checksum, differs, noChecksum
    }

    /// The text of a heading or the head of a column.
    package subscript(label: Label) -> String {
        let (english, spanish) = Self.texts(label)
        return self.either(english, spanish)
    }

    private static func texts(_ label: Label) -> (String, String) {
        switch label {
        case .drill: ("Failover drill", "Simulacro de failover")
        case .hypothesis: ("Hypothesis", "Hipótesis")
        case .objectives: ("Objectives", "Objetivos")
        case .objective: ("Objective", "Objetivo")
        case .limit: ("Limit", "Límite")
        case .measured: ("Measured", "Medido")
        case .result: ("Result", "Resultado")
        case .met: ("Met", "Cumplido")
        case .notMet: ("Not met", "No cumplido")
        case .faults: ("Faults", "Fallas")
        case .fault: ("Fault", "Falla")
        case .nodes: ("Nodes", "Nodos")
        case .start: ("Start", "Inicio")
        case .duration: ("Duration", "Duración")
        case .writeThroughput: ("Write throughput", "Escrituras por segundo")
        case .writesPerSecond: ("writes/s", "escrituras/s")
        case .errors: ("Write errors", "Errores de escritura")
        case .retried: ("retried", "reintentos")
        case .failed: ("failed", "fallidas")
        case .latency: ("Write latency", "Latencia de escritura")
        case .median: ("median", "mediana")
        case .slowest: ("slowest", "máxima")
        case .evaluations: ("Evaluations", "Evaluaciones")
        case .answered: ("answered", "respondidas")
        case .timeline: ("Timeline", "Cronología")
        case .rollbacks: ("Wait of an emergency rollback", "Espera de un rollback de emergencia")
        case .load: ("Load", "Carga")
        case .requests: ("Requests", "Solicitudes")
        case .idleMedian: ("Idle median", "Mediana sin carga")
        case .loadedMedian: ("Median", "Mediana")
        case .idleMax: ("Idle maximum", "Máximo sin carga")
        case .loadedMax: ("Maximum", "Máximo")
        case .ratio: ("Ratio", "Razón")
        case .clients: ("Client failover", "Failover de clientes")
        case .region: ("Region", "Región")
        case .from: ("From", "De")
        case .to: ("To", "A")
        case .moved: ("Clients", "Clientes")
        case .downtime: ("Downtime", "Sin conexión")
        case .returned: ("Returned", "Regreso")
        case .notReturned: ("no", "no")
        case .writesByNode: ("Writes by node", "Escrituras por nodo")
        case .node: ("Node", "Nodo")
        case .leader: ("leader", "líder")
        case .acknowledged: ("Acknowledged", "Confirmadas")
        case .found: ("Found", "Encontradas")
        case .checksum: ("Checksum", "Checksum")
        case .differs: ("differs", "distinto")
        case .noChecksum: ("none", "ninguno")
        }
    }
}
