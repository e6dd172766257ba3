internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Gateway

/// OpenTelemetry traces in both encodings, up to the report that a relay passes on.
enum TraceFuzz {
    static func run(_ input: [UInt8]) {
        let environment = EnvironmentID(organization: "acme", environment: "production")
        for encoding in OTLPEncoding.allCases {
            guard let batch = try? TraceBatch(input, as: encoding) else { continue }
            let joiner = TraceJoiner()
            let report = joiner.join(batch, in: environment, now: Timestamp(milliseconds: 0))
            joiner.accepted(report)
            let relayed = try? UsageReport.decode(report.usage.encode())
            precondition(relayed?.units.count == report.usage.units.count, "a node refuses it")
        }
    }
}
