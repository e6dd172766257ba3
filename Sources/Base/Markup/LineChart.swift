package import BanderaValues

/// Lines over time, drawn as SVG, with a legend and the table of their values.
package struct LineChart {
    /// One value for each point.
    package struct Line {
        let name: String
        /// `nil` where nothing was measured: the line has a gap there.
        let values: [Double?]
        /// The figure that the legend shows.
        let summary: String

        package init(_ name: String, _ values: [Double?], summary: String) {
            self.name = name
            self.values = values
            self.summary = summary
        }
    }

    /// A place on the time axis.
    package struct Place {
        /// In percent of the width.
        let share: Double
        let text: String

        package init(_ text: String, at share: Double) {
            self.share = share
            self.text = text
        }
    }

    /// The classes of the lines, which differ in color and dashes.
    ///
    /// Further lines are only in the table.
    package static let kinds = ["a", "b", "c"]

    let title: String
    let lines: [Line]
    let points: [Place]
    let language: Language
    let text: (Double) -> String
    /// The labels of the time axis.
    package var ticks: [Place] = []
    /// Events, drawn as vertical lines.
    ///
    /// The first two different texts are shown.
    package var marks: [Place] = []
    /// The starts of consecutive stages, in order, with short names below the time axis.
    package var stages: [Place] = []
    /// A value that the lines should stay below, drawn as a horizontal line.
    package var limit: (value: Double, text: String)?
    /// Shaded periods, in percent of the width.
    package var shades: [(from: Double, to: Double)] = []
    /// Whether the last value is still growing.
    ///
    /// Its part of the line is dotted.
    package var isLastOpen = false
    package var headingLevel = 2
    /// Follows the legend.
    package var note: HTML = ""
    /// Follows the table.
    package var footer: HTML = ""

    /// Creates a chart; `text` formats its values.
    package init(
        _ title: String,
        lines: [Line],
        points: [Place],
        language: Language,
        text: @escaping (Double) -> String
    ) {
        self.title = title
        self.lines = lines
        self.points = points
        self.language = language
        self.text = text
    }

    /// The chart with its heading, its legend and its table.
    package var html: HTML {
        let legend = zip(self.lines, Self.kinds).map { line, kind -> HTML in
            self.lines.count == 1
                ? "<span class=\"one\"><b>\(line.summary)</b> \(line.name)</span>\n"
                : "<span class=\"key \(kind)\">\(line.name) <b>\(line.summary)</b></span>\n"
        }
        return """
            <figure class="chart"><figcaption>\
            <h\(self.headingLevel)>\(self.title)</h\(self.headingLevel)>
            \(legend)\(self.note)</figcaption>
            <div class="plot" data-plot>\(self.drawing)</div>
            <details class="data"><summary>\(self.language.either("Table", "Tabla"))</summary>
            \(self.table)\(self.footer)</details></figure>

            """
    }

    private var table: HTML {
        let heads = self.lines.map { "<th scope=\"col\" class=\"r\">\($0.name)</th>" as HTML }
        let rows = self.points.enumerated().map { index, point -> HTML in
            let cells = self.lines.map { line -> HTML in
                let value = index < line.values.count ? line.values[index] : nil
                return "<td class=\"r num\">\(value.map(self.text) ?? "\u{2013}")</td>"
            }
            return "<tr><th scope=\"row\">\(point.text)</th>\(cells)</tr>\n"
        }
        return """
            <div class="scroll tall" tabindex="0" role="group" aria-label="\(self.title)">
            <table class="small"><thead>\
            <tr><th scope="col">\(self.language.either("Time", "Tiempo"))</th>\(heads)</tr></thead>
            <tbody>
            \(rows)</tbody></table></div>
            """
    }
}
