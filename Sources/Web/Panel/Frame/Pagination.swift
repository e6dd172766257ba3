internal import Markup

/// The part of a list that `?page=` asks for.
struct Pagination: PanelView {
    let context: PanelContext
    /// The positions of the rows to show.
    let range: Range<Int>
    private let page: Int
    private let total: Int
    /// A second list on a page needs another parameter.
    private let parameter: String

    init(_ context: PanelContext, total: Int, parameter: String = "page") {
        self.parameter = parameter
        let size = PanelLimits.rowsMax
        self.context = context
        self.total = total
        self.page = max(1, min(Int(context.parameter(parameter)) ?? 1, (total + size - 1) / size))
        self.range = (self.page - 1) * size..<min(total, self.page * size)
    }

    /// `1–50 of 341`, the links to the neighbouring pages, and the download of the whole table.
    func footer(csv name: String?) -> HTML {
        guard self.total > 0 else { return "" }
        let shown =
            "\(self.format.whole(self.range.lowerBound + 1))–\(self.format.whole(self.range.upperBound))"
        return """
            <div class="foot"><span>\(shown) \(self.say("of", "de")) \(self.format.whole(self.total))</span>
            \(if: self.page > 1, self.turn(by: -1, self.say("Previous", "Anterior")))
            \(if: self.range.upperBound < self.total, self.turn(by: 1, self.say("Next", "Siguiente")))
            \(name.map { self.csvLink($0) } ?? "")</div>
            """
    }

    private func turn(by step: Int, _ label: String) -> HTML {
        "<a href=\"\(self.link(changing: [self.parameter: String(self.page + step)]))\">\(label)</a>"
    }
}
