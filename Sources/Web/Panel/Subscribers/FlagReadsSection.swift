internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// The applications that read a flag, or the failed evaluations of all flags; nothing without any.
struct FlagReadsSection: PanelView {
    let context: PanelContext
    private let flag: FlagKey?
    private let reads: [FlagRead]

    init(_ context: PanelContext, flag: FlagKey?) async {
        self.context = context
        self.flag = flag
        let request = FlagReadsRequest(environment: context.environment, flag: flag?.rawValue ?? "")
        self.reads = context.may(.readReleases) ? (try? await context.ask(request).reads) ?? [] : []
    }

    var html: HTML {
        guard !self.reads.isEmpty else { return "" }
        let title =
            self.flag == nil
            ? self.say("Failed evaluations", "Evaluaciones fallidas")
            : self.say("Applications that read it", "Aplicaciones que lo leen")
        let pagination = Pagination(self.context, total: self.reads.count, parameter: "reads")
        let table: HTML = """
            <table><thead><tr><th>\(self.say("Application", "Aplicación"))</th>\(if: self.flag == nil, "<th>Flag</th>")\
            <th>\(self.say("Result", "Resultado"))</th><th class="r">\(self.say("Evaluations", "Evaluaciones"))</th>\
            <th class="r">\(self.say("Last", "Última"))</th></tr></thead>
            <tbody>\(each: self.reads[pagination.range], self.row)</tbody></table>
            """
        return """
            <section id="reads"><h2>\(title)</h2>\(HTML.scrolling(title, table))\
            \(if: self.reads.count > PanelLimits.rowsMax, pagination.footer(csv: nil))</section>
            """
    }

    private func row(_ read: FlagRead) -> HTML {
        let icon: PanelIcon = read.error.isEmpty ? .good : .warn
        return """
            <tr><th scope="row">\(read.application)</th>\(if: self.flag == nil, "<td><code title=\"\(read.flag)\">\"\(read.flag.line(bytesMax: 48))\"</code></td>")\
            <td><span class="state \(icon.rawValue)">\(icon: icon)\(self.result(of: read))</span></td>\
            <td class="r num">\(self.format.whole(Int(clamping: read.count)))</td><td class="r">\(self.format.time(read.readAt))</td></tr>
            """
    }

    private func result(of read: FlagRead) -> String {
        guard !read.error.isEmpty else { return self.say("Got a value", "Recibió un valor") }
        return switch EvaluationErrorCode(rawValue: read.error) {
        case .flagNotFound: self.say("Unknown or archived flag", "Flag desconocido o archivado")
        case .typeMismatch: self.say("Read as another type", "Leído como otro tipo")
        case .targetingKeyMissing:
            self.say("Context without a targeting key", "Contexto sin targeting key")
        case .invalidContext: self.say("Unreadable context", "Contexto ilegible")
        case .providerNotReady:
            self.say("Read before the SDK had flags", "Leído antes de que el SDK tuviera flags")
        case .general, nil: self.say("Another error", "Otro error")
        }
    }
}
