internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Gateway

/// Requests of HTTP: a line with a verb and an address, and a body.
enum WebFuzz {
    static func run(_ input: [UInt8]) {
        let parts = input.split(separator: 0x0A, maxSplits: 1, omittingEmptySubsequences: false)
        let line = String(decoding: parts[0], as: UTF8.self)
        let words = line.split(separator: " ", maxSplits: 1, omittingEmptySubsequences: false)
        guard words.count == 2, let address = WebAddress(String(words[1])) else { return }
        let body = parts.count == 2 ? Array(parts[1]) : []
        let request = WebRequest(verb: String(words[0]), address: address, body: body)
        let environment = EnvironmentID(organization: "acme", environment: "production")
        let caller = Authority(
            role: .serverSDK,
            organization: environment.organization,
            environment: environment.environment
        )
        do throws(Status) {
            switch address.path.first {
            case "api":
                if case .write(let write) = try APIRouter.read(request).asked { _ = write.encode() }
            case "ofrep": _ = try OFREPRouter.read(request, by: caller).call
            default: _ = try PublishedRouter.read(request, in: environment)
            }
        } catch {
            precondition(!error.message.isEmpty, "a refusal without a reason")
            _ = ProblemDialect().response(to: error, of: request, requestID: "1")
        }
    }

    /// One request for each kind of address.
    static let samples = Self.requests.map { Array($0.utf8) }
    private static let requests: [String] = [
        "GET /api/v1/environments/acme/production/flags?after=a&include_archived\n",
        "PATCH /api/v1/environments/acme/production/flags/a?reason=b+c&dry_run\n"
            + #"{"rollout_percentage": 5, "start_date": null}"#,
        "POST /api/v1/environments/acme/production/flags/a/evaluation\n"
            + #"{"context": {"targetingKey": "u", "seats": 4}, "explain": true}"#,
        "PUT /api/v1/organizations/acme/plans/GOLD\n" + #"{"name": "Gold"}"#,
        "POST /api/v1/organizations/acme/tokens\n" + #"{"id": "a", "role": "viewer"}"#,
        "GET /api/v1/environments/acme/production/events?from=12-ab\n",
        "POST /ofrep/v1/evaluate/flags/a%20b\n" + #"{"context": {"targetingKey": "u"}}"#,
        "GET /published/a~b~c/values?context=%7B%22plan%22%3A%22A%22%7D\n",
    ]
}
