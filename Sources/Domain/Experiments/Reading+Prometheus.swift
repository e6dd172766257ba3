internal import Flags

extension Signals.Reading {
    /// Reads the response to an instant query of the Prometheus HTTP API.
    ///
    /// Of several series the largest counts. As in `max()`, series that are NaN are ignored.
    package init(status: Int, body: [UInt8]) {
        let response = try? DocumentReader(opening: JSONReader.value(body), "the response")
        guard status == 200 else {
            // Other errors can name the operator's servers.
            let isSyntax = response?.value("errorType") == "bad_data"
            let error = isSyntax ? try? response?.text("error") : nil
            self = .problem(
                error.map { "the query is invalid: \($0.line(bytesMax: 200))" }
                    ?? "Prometheus answered with HTTP status \(status)"
            )
            return
        }
        guard let response, let values = try? Self.values(in: response.value("data")) else {
            self = .problem("the result is not a scalar or an instant vector")
            return
        }
        if let largest = values.filter({ !$0.isNaN }).max(), largest.isFinite {
            self = .value(largest)
        } else {
            self = .problem(values.isEmpty ? "no series matches" : "the result is NaN or infinite")
        }
    }

    private static func values(in data: Value) throws -> [Double]? {
        let data = try DocumentReader(opening: data, "the data")
        let result = try data.values("result")
        let samples =
            try data.value("resultType") == "scalar"
            ? [result] : result.map { try DocumentReader(opening: $0, "a series").values("value") }
        let values = samples.compactMap { sample -> Double? in
            if case .string(let text)? = sample.last { Double(text) } else { nil }
        }
        return values.count == samples.count ? values : nil
    }
}

extension String {
    /// The text without control characters, shortened to `bytesMax` bytes of UTF-8.
    package func line(bytesMax: Int) -> String {
        let end = self.utf8.count > bytesMax ? "…" : ""
        var line = ""
        for scalar in self.unicodeScalars {
            guard line.utf8.count + scalar.utf8.count + end.utf8.count <= bytesMax else { break }
            line.unicodeScalars.append(scalar.properties.generalCategory == .control ? " " : scalar)
        }
        return line + end
    }
}
