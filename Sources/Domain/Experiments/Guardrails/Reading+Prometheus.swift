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
            self =
                error.map { .invalid("the query is invalid: \($0.line(bytesMax: 200))") }
                ?? .problem("Prometheus answered with HTTP status \(status)")
            return
        }
        guard let response,
            let data = try? DocumentReader(opening: response.value("data"), "the data"),
            let type = try? data.text("resultType"), let result = try? data.values("result")
        else {
            self = .problem("the answer is not a result of Prometheus")
            return
        }
        guard type == "scalar" || type == "vector" else {
            self = .invalid("the result is not a scalar or an instant vector")
            return
        }
        let samples =
            type == "scalar"
            ? [result]
            : result.map { try? DocumentReader(opening: $0, "a series").values("value") }
        let values = samples.compactMap { sample -> Double? in
            if case .string(let text)? = sample?.last { Double(text) } else { nil }
        }
        let isComplete =
            values.count == samples.count && (try? response.values("warnings"))?.isEmpty == true
        if let largest = values.filter({ !$0.isNaN }).max() {
            self = isComplete ? .value(largest) : .partial(largest)
        } else if isComplete {
            self = .problem(values.isEmpty ? "no series matches" : "the result is NaN")
        } else {
            self = .problem(Self.partialProblem)
        }
    }
}
