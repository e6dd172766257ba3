internal import Markup

extension DrillWords {
    /// A figure that people look for first, with its name and what explains it.
    package struct Figure: Hashable, Sendable {
        package let name: String
        package let value: String
        package let note: String
    }

    /// The key figures of a drill.
    package func figures(of report: DrillReport) -> [Figure] {
        let gap = report.objectives.first { $0.measure == .withoutWrites }
        var figures: [Figure] = []
        if let gap {
            let limit = self.value(Double(gap.limit), of: gap.measure)
            figures.append(
                Figure(
                    name: self.either("Without writes", "Sin escrituras"),
                    value: self.value(gap.value, of: gap.measure),
                    note: self.either("limit \(limit)", "límite \(limit)")
                )
            )
        }
        return figures + self.writeFigures(report) + self.clientFigures(report)
    }

    private func writeFigures(_ report: DrillReport) -> [Figure] {
        let writes = report.writes
        let length = report.series.reduce(0) { $0 + $1.length } / 1_000
        let rate =
            length > 0 ? report.series.reduce(0) { $0 + Double($1.acknowledged) } / length : 0
        let missing = Double(writes.acknowledged) - Double(writes.found)
        let nodes = self.number(report.nodes.count)
        let everywhere =
            report.nodes.isEmpty
            ? "" : self.either("on all \(nodes) nodes", "en los \(nodes) nodos")
        return [
            Figure(
                name: self.either("Writes acknowledged", "Escrituras confirmadas"),
                value: self.number(writes.acknowledged),
                note: rate > 0
                    ? NumberText.text(rate) + self.either(" per second", " por segundo") : ""
            ),
            Figure(
                name: self.either("Writes found afterwards", "Escrituras encontradas"),
                value: self.number(writes.found),
                note: missing == 0
                    ? everywhere
                    : NumberText.text(missing) + self.either(" lost", " perdidas")
            ),
            Figure(
                name: self.either("Failed requests", "Solicitudes fallidas"),
                value: NumberText.text(Double(writes.failed) + Double(report.evaluations.failed)),
                note: NumberText.text(Double(writes.retried) + Double(report.evaluations.retried))
                    + self.either(" retried", " con reintento")
            ),
        ]
    }

    private func clientFigures(_ report: DrillReport) -> [Figure] {
        let returns = report.moves.compactMap(\.returned)
        let stayed = report.moves.contains { $0.returned == nil }
        let time = self.duration(milliseconds: returns.max() ?? 0)
        let missed = self.number(report.pushes.missed)
        let back =
            stayed
            ? self.either("not all returned", "no todos volvieron")
            : self.either("all back after \(time)", "todos de vuelta en \(time)")
        return [
            Figure(
                name: self.either("Changes delivered", "Cambios entregados"),
                value: self.number(report.pushes.delivered),
                note: self.either("\(missed) missed", "\(missed) perdidos")
            ),
            Figure(
                name: self.either("Client failovers", "Failovers de clientes"),
                value: NumberText.text(report.moves.reduce(0) { $0 + Double($1.clients) }),
                note: report.moves.isEmpty ? "" : back
            ),
        ]
    }
}
