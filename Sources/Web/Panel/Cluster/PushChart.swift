internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Service

/// For each region, the slowest push of each minute in the last hour.
///
/// Only operators see it.
struct PushChart: PanelView {
    let cluster: ClusterView

    var context: PanelContext { self.cluster.context }

    var html: HTML {
        guard self.context.may(.manageCluster) else { return "" }
        let title = self.say("Time to the last subscriber", "Tiempo hasta el último suscriptor")
        guard self.cluster.nodes.contains(where: { $0.load?.pushes.isEmpty == false }) else {
            let text = self.say(
                "No subscriber has acknowledged a change in the last hour.",
                "Ningún suscriptor confirmó un cambio en la última hora."
            )
            return "<section id=\"pushes\"><h2>\(title)</h2><p class=\"any\">\(text)</p></section>"
        }
        let last = self.context.now.milliseconds / 60_000
        let minutes = Array(last - PushHistory.minutes + 1...last)
        let regions = Dictionary(grouping: self.cluster.nodes, by: \.region).map { region, nodes in
            let pushes = nodes.flatMap { $0.load?.pushes ?? [] }
            let times = pushes.map {
                ($0.start.milliseconds / 60_000, Double($0.slowestMicroseconds) / 1_000)
            }
            let slowest: [Int64: Double] = Dictionary(times) { max($0, $1) }
            return (name: region, times: slowest, worst: slowest.values.max() ?? 0)
        }
        // A chart draws three lines, so the slowest regions come first.
        let lines = regions.sorted { ($1.worst, $0.name) < ($0.worst, $1.name) }.map { region in
            LineChart.Line(
                region.name,
                minutes.map { region.times[$0] },
                summary: region.times.isEmpty
                    ? "–" : self.format.latency(milliseconds: region.worst)
            )
        }
        let points = minutes.enumerated().map { index, minute in
            LineChart.Place(
                self.format.clock(Timestamp(milliseconds: minute * 60_000)),
                at: Double(index) * 100 / Double(minutes.count - 1)
            )
        }
        var chart = LineChart(title, lines: lines, points: points, language: self.format.language) {
            self.format.latency(milliseconds: $0)
        }
        chart.ticks = [points[0], points[points.count / 2], points[points.count - 1]]
        return "<section id=\"pushes\">\(chart.html)</section>"
    }
}
