internal import Markup

/// A small line without axes, from zero to its greatest value.
struct Sparkline {
    private let values: [Double?]

    init(_ values: [Double?]) { self.values = values }

    /// A line of counts.
    ///
    /// The last one is still growing, and is left out while it is below the one before.
    init(counts: [Double]) {
        let isBehind = (counts.last ?? 0) < (counts.dropLast().last ?? 0)
        self.values = counts.dropLast(isBehind ? 1 : 0).map { $0 }
    }

    /// For a row of a table.
    var small: HTML { self.drawing(width: 96, height: 28, isFilled: true) }
    /// For a tile.
    var wide: HTML { self.drawing(width: 200, height: 44, isFilled: false) }

    /// The first ten values as columns, for a tile.
    var columns: HTML {
        let axis = self.axis
        let columns = self.values.prefix(10).enumerated().map { index, value -> HTML in
            let height = 1 + axis.share(value ?? 0) * 0.4
            return """
                <rect x="\(index * 20)" y="\(ChartAxis.coordinate(44 - height))" width="14" \
                height="\(ChartAxis.coordinate(height))"/>
                """
        }
        return "<svg class=\"cols10\" viewBox=\"0 0 200 44\" aria-hidden=\"true\">\(columns)</svg>"
    }

    private var highest: Double { self.values.compactMap(\.self).max() ?? 0 }
    private var axis: ChartAxis { ChartAxis(from: 0, to: self.highest) }

    private func drawing(width: Int, height: Int, isFilled: Bool) -> HTML {
        let (axis, floor) = (self.axis, Double(height - 1))
        let values = self.highest > 0 ? self.values : [0, 0]
        let step = Double(width) / Double(max(1, values.count - 1))
        let points = values.enumerated().map { index, value -> ChartPath.Point? in
            value.map { (Double(index) * step, floor - axis.share($0) / 100 * (floor - 2)) }
        }
        let path = ChartPath(points)
        let end = points.compactMap(\.self).last ?? (x: 0, y: floor)
        let under: HTML =
            isFilled ? "<path class=\"under\" d=\"\(path.area(downTo: floor))\"/>" : ""
        return """
            <svg class="spark\(self.highest > 0 ? "" : " flat")" viewBox="0 0 \(width + 4) \(height)" \
            aria-hidden="true">\(under)<path d="\(path.line)"/>\
            <circle cx="\(ChartAxis.coordinate(end.x))" cy="\(ChartAxis.coordinate(end.y))" r="2"/></svg>
            """
    }
}
