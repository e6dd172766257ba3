internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import FoundationEssentials
internal import LocalCluster

/// A node with flags that have an audience and a rollout, and the SDK token of an application.
struct EvaluationSite {
    /// The users for whom a load evaluates in turn.
    static let users = 10_000
    static let key = LoadTenant.key(0)
    static let bulkPath = "/ofrep/v1/evaluate/flags"
    static let singlePath = "\(Self.bulkPath)/\(Self.key)"

    let cluster: LocalCluster
    let environment: EnvironmentID
    let token: String
    let port: Int

    /// One node, whose metrics the bench's token may read.
    static func configuration(_ web: LocalClusterConfiguration.Web) -> LocalClusterConfiguration {
        var configuration = LocalClusterConfiguration(cluster: "bench", regions: ["MX"])
        configuration.web = web
        configuration.tokens = [
            .init(sha256: BenchToken.sha256, identity: "spiffe://bench/operator/metrics")
        ]
        return configuration
    }

    init(_ cluster: LocalCluster, flags: Int) async throws {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        self.cluster = cluster
        self.port = try cluster.webPort(of: 1)
        self.environment = try await tenant.environment("evaluations")
        try await tenant.fill(self.environment, flags: flags) {
            var flag = LoadTenant.definition(LoadTenant.key($0), value: "v\($0)")
            flag.audience = Audience(roles: ["ADMIN"], regions: ["MX"])
            flag.rollout = RolloutPercentage(thousandths: 50_000) ?? .all
            return flag
        }
        struct Created: Decodable { let secret: String }
        let created = try await Program.output(
            cluster.executable,
            [
                "token", "create", "application", "--role", "server_sdk", "--no-expiry",
                "--environment", "\(self.environment)", "--output", "json",
            ] + cluster.connectionArguments
        )
        self.token = try JSONDecoder().decode(Created.self, from: Data(created.utf8)).secret
    }

    /// The body of an OFREP request.
    static func body(user: String) -> String {
        #"{"context":{"targetingKey":"user-\#(user)","plan":"PREMIUM","role":"ADMIN","region":"MX"}}"#
    }

    /// The same request, for the protocols that send protobuf.
    func request(user: String) -> EvaluateRequest {
        EvaluateRequest(
            environment: self.environment,
            key: Self.key,
            context: EvaluationContext(
                targetingKey: "user-\(user)",
                plan: "PREMIUM",
                role: "ADMIN",
                region: "MX"
            )
        )
    }

    func usage() throws -> ProcessUsage { try self.cluster.usage(of: 1) }

    func keepEvents() async throws {
        let client = try self.cluster.access.client()
        defer { client.shutdown() }
        _ = try await client.call(PutEventSettingsRequest(environment: self.environment, days: 1))
    }

    /// The evaluations that the node has answered, but not counted or kept; needs a port without TLS.
    func droppedEvents() async throws -> Double {
        let metrics = try await HTTPLoad.fetch(
            "http://127.0.0.1:\(self.port)/metrics",
            token: BenchToken.text
        )
        let sums = ["bandera_events_uncounted_total", "bandera_raw_events_lost_total"].map { name in
            metrics.split(separator: "\n").filter { $0.hasPrefix(name) }
                .compactMap { Double($0.split(separator: " ").last ?? "") }.reduce(0, +)
        }
        // One event can be in both.
        return sums.max() ?? 0
    }
}
