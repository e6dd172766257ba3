extension LineChart {
    /// The height of the line of zero.
    ///
    /// The greatest value is `roof` below the upper edge.
    private static let floor = 149.0
    private static let roof = 26.0
    /// The room for the name of a stage on a phone, in percent of the width.
    private static let stageWidth = 12.0

    /// The drawing.
    ///
    /// Texts are placed by percent and keep their size; only the lines are stretched.
    var drawing: HTML {
        let all = self.lines.flatMap(\.values) + [self.limit?.value]
        let highest = all.compactMap(\.self).filter(\.isFinite).max() ?? 0
        let steps = ChartAxis.steps(upTo: highest, most: 3)
        let axis = ChartAxis(from: 0, to: max(highest, steps.last ?? 0))
        let rules = steps.map { value -> HTML in
            let y = ChartAxis.coordinate(Self.height(value, axis))
            return "<line class=\"rule\" x2=\"100%\" y1=\"\(y)\" y2=\"\(y)\"/>\n"
        }
        let values = steps.dropFirst().map { value -> HTML in
            let y = ChartAxis.coordinate(Self.height(value, axis))
            return "<text y=\"\(y)\" dy=\"-6\">\(self.text(value))</text>\n"
        }
        let ticks = self.ticks.map { tick -> HTML in
            let anchor = tick.share < 3 ? "start" : tick.share > 97 ? "end" : "middle"
            let x = ChartAxis.coordinate(tick.share)
            return "<text x=\"\(x)%\" y=\"166\" text-anchor=\"\(anchor)\">\(tick.text)</text>\n"
        }
        let shades = self.shades.map { from, to -> HTML in
            """
            <rect class="shade" x="\(ChartAxis.coordinate(from))%" \
            width="\(ChartAxis.coordinate(max(0, to - from)))%" height="149"/>
            """
        }
        let paths = zip(self.lines, Self.kinds).map { self.paths($0, kind: $1, axis) }
        let label = self.lines.map { "\($0.name) \($0.summary)" }.joined(separator: ", ")
        let limit = self.limit.map { ". " + $0.text } ?? ""
        return """
            <svg height="\(self.stages.isEmpty ? 170 : 188)" role="img" aria-label="\(self.title): \(label)\(limit)">
            \(shades)\(rules)\(self.stageStarts)<svg viewBox="0 0 1000 150" width="100%" height="150" \
            preserveAspectRatio="none">
            \(paths)</svg>
            \(self.events)\(self.limitLine(axis))\(values)\(ticks)</svg>
            """
    }

    private static func height(_ value: Double, _ axis: ChartAxis) -> Double {
        Self.floor - axis.share(value) / 100 * (Self.floor - Self.roof)
    }

    private func paths(_ line: Line, kind: String, _ axis: ChartAxis) -> HTML {
        let points = zip(self.points, line.values).map { point, value -> ChartPath.Point? in
            value.flatMap { $0.isFinite ? (point.share * 10, Self.height($0, axis)) : nil }
        }
        let path = ChartPath(points.dropLast(self.isLastOpen ? 1 : 0))
        let under: HTML =
            self.lines.count == 1
            ? "<path class=\"under\" d=\"\(path.area(downTo: Self.floor))\"/>\n" : ""
        let open: HTML =
            self.isLastOpen
            ? "<path class=\"partial\" d=\"\(ChartPath(points.suffix(2)).line)\"/>\n" : ""
        return "\(under)<path class=\"\(kind)\" d=\"\(path.line)\"/>\n\(open)"
    }

    private func limitLine(_ axis: ChartAxis) -> HTML {
        guard let limit = self.limit else { return "" }
        let y = ChartAxis.coordinate(Self.height(limit.value, axis))
        return """
            <line class="limit" x2="100%" y1="\(y)" y2="\(y)"/>\
            <text class="limit" x="100%" y="\(y)" dy="\(axis.share(limit.value) > 85 ? 13 : -5)" text-anchor="end">\(limit.text)</text>
            """
    }

    /// A name is left out if a later one would cover it.
    private var stageStarts: [HTML] {
        // Near the right edge, a name stands before its line.
        let places = self.stages.map {
            $0.share > 100 - Self.stageWidth ? $0.share - Self.stageWidth : $0.share
        }
        return self.stages.enumerated().map { index, stage -> HTML in
            let x = ChartAxis.coordinate(stage.share)
            let line: HTML =
                "<line class=\"stage\" x1=\"\(x)%\" x2=\"\(x)%\" y1=\"26\" y2=\"187\"/>"
            let next = places.dropFirst(index + 1).min() ?? .infinity
            guard next - places[index] >= Self.stageWidth else { return line }
            let side: HTML =
                places[index] < stage.share ? "dx=\"-4\" text-anchor=\"end\"" : "dx=\"4\""
            return "\(line)<text class=\"mark\" x=\"\(x)%\" \(side) y=\"184\">\(stage.text)</text>"
        }
    }

    private var events: [HTML] {
        var names: [String] = []
        return self.marks.map { mark in
            let x = ChartAxis.coordinate(mark.share)
            let line: HTML = "<line class=\"mark\" x1=\"\(x)%\" x2=\"\(x)%\" y2=\"149\"/>"
            guard !names.contains(mark.text), names.count < 2 else { return line }
            names.append(mark.text)
            let side: HTML = mark.share > 50 ? "dx=\"-5\" text-anchor=\"end\"" : "dx=\"5\""
            return """
                \(line)<text class="mark" x="\(x)%" \(side) y="\(names.count * 12 - 3)">\
                \(mark.text)</text>
                """
        }
    }
}
