internal import Flags
internal import Insights
internal import Markup
internal import Views

/// The files and lines that contain a flag's key.
struct CodeReferencesSection: PanelView {
    /// Longer lists start collapsed.
    private static let openLinesMax = 10

    let context: PanelContext
    let flag: Flag

    var html: HTML {
        guard self.context.may(.readUsage) else { return "" }
        let scans = self.store.codeScans(in: self.environment)
        let references = FlagReferences(to: self.flag, in: scans)
        let lists = references.repositories.map { found in
            self.list(found, at: scans.first { $0.repository == found.repository }?.uploadedAt)
        }
        return """
            <section id="code" aria-labelledby="code-title">
            <h2 id="code-title">\(self.say("Code references", "Referencias en el código"))</h2>
            <p class="after">\(self.summary(references, scans: scans.count))</p>\(lists)</section>
            """
    }

    private func summary(_ references: FlagReferences, scans: Int) -> HTML {
        guard let count = references.count else {
            return self.tell(
                "Never scanned for this flag in this environment. Run <code>\(self.suggesting("flag references . --upload REPOSITORY"))</code> in CI.",
                "Nunca se buscó este flag en este entorno. Ejecuta <code>\(self.suggesting("flag references . --upload REPOSITORIO"))</code> en CI."
            )
        }
        let found =
            count == 0
            ? self.say("No references", "Sin referencias")
            : self.say("References: ", "Referencias: ") + self.format.whole(count)
        let searched = scans - Int(references.outdatedScans)
        return self.tell(
            "\(found). Repositories scanned for this flag: \(searched) of \(scans).",
            "\(found). Repositorios en los que se buscó este flag: \(searched) de \(scans)."
        )
    }

    private func list(_ found: RepositoryReferences, at time: Timestamp?) -> HTML {
        var rows = found.locations.map { location -> HTML in
            "<li><code>\(location.path):\(Int(location.line))</code></li>"
        }
        if found.count > rows.count {
            let omitted = self.format.whole(Int(found.count) - rows.count)
            rows.append(self.tell("<li>and \(omitted) more</li>", "<li>y \(omitted) más</li>"))
        }
        return """
            <details id="code:\(found.repository)"\(if: rows.count <= Self.openLinesMax, " open")>\
            <summary><b>\(found.repository)</b> (\(self.format.whole(found.count))) · \
            <code title="\(found.commit)">\(String(found.commit.prefix(12)))</code> · \
            \(time.map(self.format.time) ?? "")</summary><ul>\(rows)</ul></details>
            """
    }
}
