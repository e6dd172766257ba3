/// The SVG path data of a line with gaps.
package struct ChartPath {
    package typealias Point = (x: Double, y: Double)

    /// The parts between the gaps; none is empty.
    private let runs: [[Point]]

    /// Creates a path; `nil` is a gap.
    package init(_ points: [Point?]) {
        self.runs = points.split { $0 == nil }.map { $0.compactMap(\.self) }
    }

    /// The line.
    ///
    /// A single point becomes a short dash.
    package var line: String {
        self.runs.map { Self.data($0) + ($0.count == 1 ? "m-2 0h4" : "") }.joined()
    }

    /// The area between the line and a height.
    package func area(downTo floor: Double) -> String {
        self.runs.map { run in
            "\(Self.data(run))V\(ChartAxis.coordinate(floor))H\(ChartAxis.coordinate(run[0].x))z"
        }.joined()
    }

    private static func data(_ run: [Point]) -> String {
        let pairs = run.map { "\(ChartAxis.coordinate($0.x)) \(ChartAxis.coordinate($0.y))" }
        return "M" + pairs.joined(separator: " ")
    }
}

extension HTML {
    /// A horizontal bar that is filled to a share from 0 to 1.
    package static func bar(_ share: Double, class name: String = "") -> HTML {
        """
        <svg class="bar \(name)" aria-hidden="true"><rect width="100%" height="100%"/>\
        <rect class="v" width="\(ChartAxis.coordinate(min(1, max(0, share)) * 100))%" height="100%"/></svg>
        """
    }
}
