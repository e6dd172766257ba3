internal import BanderaValues
internal import Markup

extension DrillPage {
    /// The limits, what was measured, and whether that is within them.
    var objectives: HTML {
        let rows = self.report.objectives.map { objective -> HTML in
            let limit = self.words.value(Double(objective.limit), of: objective.measure)
            let state: HTML =
                objective.isMet
                ? "<span class=\"state good\">\(DrillIcon.check.html)\(self.words[.met])</span>"
                : "<span class=\"state bad\">\(DrillIcon.bad.html)\(self.words[.notMet])</span>"
            return """
                <tr><th scope="row">\(self.words.name(of: objective.measure))</th>\
                <td class="r num">\(self.words.value(objective.value, of: objective.measure))</td>\
                <td class="r num limit">\(limit)</td><td>\(state)</td></tr>

                """
        }
        return self.section(
            .objectives,
            self.table(
                .objectives,
                [(.objective, false), (.measured, true), (.limit, true), (.result, false)],
                rows
            ),
            isEmpty: rows.isEmpty
        )
    }

    /// The waits of rollbacks beside a greedy tenant.
    var rollbacks: HTML {
        let rows = (self.report.rollbacks ?? []).map { wait -> HTML in
            let cells = self.words.cells(of: wait)
            let numbers = cells.dropFirst().map { cell -> HTML in "<td class=\"r num\">\(cell)</td>"
            }
            return "<tr><th scope=\"row\">\(cells[0])</th>\(numbers)</tr>\n"
        }
        let columns = DrillWords.rollbackColumns.map { (label: $0, isNumber: $0 != .load) }
        return self.section(
            .rollbacks,
            self.table(.rollbacks, columns, rows),
            isEmpty: rows.isEmpty
        )
    }

    /// What was expected.
    var hypothesis: HTML {
        let text = DrillWords.line(self.report.hypothesis[self.words.language])
        return self.section(.hypothesis, "<p class=\"prose\">\(text)</p>", isEmpty: text.isEmpty)
    }

    /// What was done to which nodes.
    var faults: HTML {
        let rows = self.report.faults.map { fault -> HTML in
            let name = self.words.name(of: fault.fault, fault.direction)
            let amount = self.words.duration(milliseconds: Double(fault.amount))
            let length = self.words.duration(milliseconds: fault.to - fault.from)
            let size = fault.percent.map { ", \($0) %" } ?? (fault.amount > 0 ? ", \(amount)" : "")
            let nodes = [fault.nodes, fault.peers].compactMap(\.self)
                .map { self.words.names(ofNodes: $0, in: self.report) }.joined(separator: " – ")
            return """
                <tr><th scope="row">\(name)\(size)</th>\
                <td><span class="name">\(nodes)</span></td>\
                <td class="r num">\(self.words.moment(fault.from, in: self.report))</td>\
                <td class="r num">\(length)</td></tr>

                """
        }
        let table = self.table(
            .faults,
            [(.fault, false), (.nodes, false), (.start, true), (.duration, true)],
            rows
        )
        return self.section(.faults, table, isEmpty: rows.isEmpty)
    }

    // MARK: - Parts

    /// A part of the page with its heading; nothing when there is nothing to show.
    func section(_ title: DrillWords.Label, _ content: HTML, isEmpty: Bool = false) -> HTML {
        guard !isEmpty else { return "" }
        return "<section>\n<h2>\(self.words[title])</h2>\n\(content)\n</section>"
    }

    /// A table that scrolls by itself where it has no room.
    func table(
        _ title: DrillWords.Label,
        _ columns: [(label: DrillWords.Label, isNumber: Bool)],
        _ rows: [HTML]
    ) -> HTML {
        let heads = columns.map { column -> HTML in
            // Where there is no room, the number that is the same for every node goes first.
            let kind: HTML =
                column.label == .acknowledged
                ? " class=\"r spare\"" : column.isNumber ? " class=\"r\"" : ""
            return "<th scope=\"col\"\(kind)>\(self.words[column.label])</th>"
        }
        return """
            <div class="scroll" tabindex="0" role="group" aria-label="\(self.words[title])">
            <table><thead><tr>\(heads)</tr></thead><tbody>
            \(rows)</tbody></table></div>
            """
    }
}
