internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Views

/// The results of all flags for the user in the parameters of an address.
struct AllFlagsView: PanelView {
    let context: PanelContext
    private let user: TrialUser
    /// The flags that the user gets come first.
    private var results: [(flag: Flag, evaluation: Evaluation)] = []
    private var servedCount = 0

    init(_ context: PanelContext) async throws {
        self.context = context
        self.user = try TrialUser(context)
        let request = EvaluateAllRequest(environment: context.environment, context: self.user.user)
        var others: [(flag: Flag, evaluation: Evaluation)] = []
        for value in try await context.ask(request).values {
            guard let flag = context.store.flag(context.environment, value.flag) else { continue }
            if (value.evaluation.variation ?? flag.offVariation) == flag.offVariation {
                others.append((flag, value.evaluation))
            } else {
                self.results.append((flag, value.evaluation))
            }
        }
        self.servedCount = self.results.count
        self.results += others
    }

    var html: HTML {
        let pages = Pagination(self.context, total: self.results.count)
        let rows = self.results[pages.range].map { flag, evaluation -> HTML in
            let link = self.link(changing: ["flag": flag.key.rawValue, "page": "", "at": ""])
            return """
                <tr><th scope="row"><a href="\(link)">\(flag.key.rawValue)</a></th>\
                <td>\(self.result(evaluation, of: flag))</td><td class="any">\(self.words(evaluation.reason))</td></tr>
                """
        }
        let (served, all) = (
            self.format.whole(self.servedCount), self.format.whole(self.results.count)
        )
        let table: HTML = """
            <table class="everything"><thead><tr><th>Flag</th><th>\(self.say("Result", "Resultado"))</th>\
            <th>\(self.say("Decided by", "Lo decide"))</th></tr></thead><tbody>\(rows)</tbody></table>
            """
        return """
            <div class="why answer"><p class="verdict"><b>\(self.user.name)</b> \
            \(self.say("now gets \(served) of \(all) flags", "recibe ahora \(served) de \(all) flags"))</p>\(self.user.assumptions)</div>
            \(if: !rows.isEmpty, table)\(pages.footer(csv: nil))
            """
    }

    private func words(_ reason: EvaluationReason) -> String {
        switch reason {
        case .static: self.say("The same for everybody", "Igual para todos")
        case .default: self.say("Outside the audience", "Fuera de la audiencia")
        case .targetingMatch: self.say("Targeting", "La segmentación")
        case .split: self.say("The percentage", "El porcentaje")
        case .disabled: self.say("The flag is off", "El flag está apagado")
        case .prerequisiteFailed: self.say("A prerequisite", "Un prerrequisito")
        default: self.say("An error", "Un error")
        }
    }
}
