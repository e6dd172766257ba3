package import BanderaValues
package import Markup

/// The report of a drill as one HTML document, which opens from a file and needs no network.
package struct DrillPage: Sendable {
    let report: DrillReport
    let words: DrillWords

    package init(_ report: DrillReport, language: Language) {
        self.report = report
        self.words = DrillWords(language)
    }

    /// The document.
    package var html: String {
        let document: HTML = """
            <!doctype html>
            <html lang="\(self.words.language.rawValue)">
            <head>
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="\(Self.policy)">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>\(self.words.verdict(of: self.report)) · \(self.title)</title>
            <style>
            \(Self.style)</style>
            </head>
            <body>
            <main>
            <p class="crumbs">\(self.words[.drill]) / \(self.title)</p>
            \(self.contents)
            </main>
            </body>
            </html>

            """
        return document.text
    }

    /// The report without a document around it.
    package var contents: HTML {
        """
        \(DrillIcon.sprite)
        \(self.verdict)
        \(self.figures)
        <div class="cols">
        <div>
        \(self.hypothesis)
        \(self.objectives)
        </div>
        \(self.timeline)
        </div>
        \(self.rollbacks)\(self.charts)
        <div class="cols">
        <div>
        \(self.moves)
        \(self.faults)
        </div>
        \(self.nodes)
        </div>
        """
    }

    /// The page may load nothing and run nothing; only its own style counts.
    private static let policy =
        "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'"

    private static let style = HTML(
        stringLiteral: String(decoding: PackageResources.page_css, as: UTF8.self)
    )

    /// What the drill is called.
    package var title: String {
        let title = DrillWords.line(self.report.title[self.words.language])
        return title.isEmpty ? DrillWords.line(self.report.drill) : title
    }

    // MARK: - The answer

    /// How it ended, what was done and what came of it.
    private var verdict: HTML {
        let (kind, icon): (HTML, DrillIcon) =
            switch self.report.verdict {
            case .passed: ("good", .good)
            case .failed: ("bad", .bad)
            case .stopped: ("warn", .warn)
            }
        let actor = DrillWords.line(self.report.actor)
        let cluster = DrillWords.line(self.report.cluster)
        let place = (cluster.isEmpty ? "" : "\(cluster), ") + self.words.period(of: self.report)
        let starter = self.words.either("Started by \(actor).", "Iniciado por \(actor).")
        return """
            <header class="now \(kind)">\(icon.html)
            <div><h1>\(self.words.verdict(of: self.report))</h1>
            <p>\(self.words.summary(of: self.report))</p>
            <small>\(place). \(actor.isEmpty ? "" : starter) \
            \(self.words.network(of: self.report))</small></div>
            </header>
            """
    }

    /// The key figures in a row.
    private var figures: HTML {
        let figures = self.words.figures(of: self.report).map { figure -> HTML in
            """
            <div><dt>\(figure.name)</dt>\
            <dd><b>\(figure.value)</b><small>\(figure.note)</small></dd></div>

            """
        }
        return "<dl class=\"strip\">\n\(figures)</dl>"
    }
}
