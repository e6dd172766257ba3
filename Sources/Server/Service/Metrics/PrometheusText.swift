/// Writes metrics in the Prometheus text format, version 0.0.4.
package struct PrometheusText: Sendable {
    /// The names and values of a sample's labels.
    package typealias Labels = [(name: String, value: String)]
    /// One time series of a metric.
    package typealias Sample = (labels: Labels, value: Double)

    package static let contentType = "text/plain; version=0.0.4; charset=utf-8"

    /// What was written so far.
    package private(set) var text = ""

    /// Creates an empty text.
    package init() {}

    /// Writes a counter if the name ends with `_total`, otherwise a gauge.
    package mutating func add(_ name: String, _ help: String, samples: [Sample]) {
        self.begin(name, help, type: name.hasSuffix("_total") ? "counter" : "gauge")
        for sample in samples { self.line(name, sample.labels, sample.value) }
    }

    /// Writes a metric without labels; it has no sample if the value is unknown.
    package mutating func add(_ name: String, _ help: String, _ value: Double?) {
        self.add(name, help, samples: value.map { [([], $0)] } ?? [])
    }

    /// Writes a metric with one label, and leaves out unknown values.
    package mutating func add(
        _ name: String,
        _ help: String,
        by label: String,
        _ values: [(String, Double?)]
    ) {
        let samples = values.compactMap { key, value -> Sample? in
            value.map { ([(label, key)], $0) }
        }
        self.add(name, help, samples: samples)
    }

    /// Writes the sum of histograms.
    package mutating func add(
        _ name: String,
        _ help: String,
        labels: Labels = [],
        histograms: [DurationHistogram]
    ) {
        self.begin(name, help, type: "histogram")
        let sum = histograms.reduce(into: DurationHistogram()) { $0.add($1) }
        let bounds = DurationHistogram.bounds.map { Self.number(Double($0) / 1e9) } + ["+Inf"]
        var total = 0.0
        for (bound, count) in zip(bounds, sum.counts) {
            total += Double(count)
            self.line(name + "_bucket", labels + [("le", bound)], total)
        }
        self.line(name + "_sum", labels, sum.seconds)
        self.line(name + "_count", labels, total)
    }

    private mutating func begin(_ name: String, _ help: String, type: String) {
        self.text += "# HELP \(name) \(help)\n# TYPE \(name) \(type)\n"
    }

    private mutating func line(_ name: String, _ labels: Labels, _ value: Double) {
        let pairs = labels.map { "\($0.name)=\"\(Self.escaped($0.value))\"" }
        let selector = pairs.isEmpty ? "" : "{\(pairs.joined(separator: ","))}"
        self.text += "\(name)\(selector) \(Self.number(value))\n"
    }

    private static func number(_ value: Double) -> String {
        Int64(exactly: value)?.description ?? value.description
    }

    private static func escaped(_ value: String) -> String {
        var escaped = ""
        for scalar in value.unicodeScalars {
            switch scalar {
            case "\\", "\"": escaped += "\\\(scalar)"
            case "\n": escaped += "\\n"
            default: escaped.unicodeScalars.append(scalar)
            }
        }
        return escaped
    }
}
