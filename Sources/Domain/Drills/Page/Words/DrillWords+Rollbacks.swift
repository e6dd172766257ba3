internal import Markup

extension DrillWords {
    /// The columns of the table of rollbacks; all but the first have numbers.
    package static let rollbackColumns: [Label] = [
        .load, .requests, .idleMedian, .loadedMedian, .ratio, .idleMax, .loadedMax, .ratio,
    ]

    /// A row of that table.
    package func cells(of wait: DrillReport.RollbackWait) -> [String] {
        func compared(_ idle: Double, _ loaded: Double, _ ratio: Double) -> [String] {
            [
                self.duration(milliseconds: idle), self.duration(milliseconds: loaded),
                NumberText.text(ratio, decimals: 1),
            ]
        }
        return [self.name(of: wait.load), self.number(wait.requests)]
            + compared(wait.idleMedian, wait.median, wait.medianRatio)
            + compared(wait.idleMax, wait.max, wait.maxRatio)
    }

    private func name(of load: GreedyLoad) -> String {
        switch load {
        case .evaluations: self.either("Costly evaluations", "Evaluaciones costosas")
        case .patterns: self.either("Costly patterns", "Patrones costosos")
        case .changeSets: self.either("Large change sets", "Conjuntos de cambios grandes")
        }
    }
}
