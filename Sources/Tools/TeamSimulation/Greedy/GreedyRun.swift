internal import FlagStore
internal import Flags
internal import Raft
internal import VirtualCluster

/// One seed's greedy tenant, which takes every method to its limits while another tenant rolls back.
package final class GreedyRun {
    /// The costs of a request, as far as the checks know them.
    enum Cost {
        case unknown
        /// It must not succeed without a worker thread.
        case high
        /// It must not succeed.
        case excessive
    }

    /// An operation of the OpenAPI document.
    struct Route {
        let method: String
        let path: String
        let parameters: [Value]
    }

    static let organization = "greedy"
    private static let rollback = "/environments/quiet/production/flags/pay/emergency-rollback"

    package private(set) var violations: [Violation] = []
    /// The calls of each operation of the HTTP API, except those that administer the cluster.
    package private(set) var tallies: [String: TeamRun.Tally] = [:]
    let cluster: VirtualCluster
    private(set) var routes: [String: Route] = [:]
    /// The secret of the greedy tenant's administrator.
    private var token = ""
    private let divisor: Int
    /// The character that fills texts; JSON doubles some.
    private let filler: String
    private let trace: ((String) -> Void)?
    private var step = 0
    private var loggedErrors = 0

    /// - Parameters:
    ///   - divisor: makes sizes and counts so many times smaller.
    ///   - trace: gets each request with its status.
    package init(seed: UInt64, divisor: Int = 1, trace: ((String) -> Void)? = nil) throws {
        var random = SplitMix64(seed: seed)
        self.filler = ["\"", "\\", "x"][Int(random.next(in: 0...2))]
        (self.divisor, self.trace) = (divisor, trace)
        self.cluster = try VirtualCluster()
        try self.prepare()
        try self.found()
        var episodes = self.episodes
        while !episodes.isEmpty {
            try episodes.remove(at: Int(random.next(in: 0...UInt64(episodes.count - 1))))()
        }
        try self.readEverything()
        try self.checkBackup()
        try self.leave()
    }

    /// A count near a limit, for this run.
    func many(_ count: Int) -> Int { max(2, count / self.divisor) }

    /// A text of so many bytes, which starts with a number.
    func text(_ bytes: Int, _ number: Int = 0) -> Value {
        .string("\(number)" + String(repeating: self.filler, count: bytes - "\(number)".count))
    }

    /// Sends a request of the greedy tenant, checks the promises, and returns the body of the response.
    ///
    /// - Parameter names: the parameters of the path, after organization and environment.
    @discardableResult
    func send(
        _ operation: String,
        _ names: [String] = [],
        _ body: Value = .null,
        query: [String] = [],
        in environment: String = "production",
        token: String? = nil,
        cost: Cost = .unknown
    ) throws -> Value {
        guard let route = self.routes[operation] else {
            preconditionFailure("the API lacks \(operation)")
        }
        var names = names[...]
        let path = route.path.split(separator: "/").map { part -> String in
            if part == "{organization}" { return "/\(Self.organization)" }
            if part == "{environment}" { return "/\(environment)" }
            return part.hasPrefix("{") ? "/\(names.popFirst() ?? "unknown")" : "/\(part)"
        }.joined()
        let address = query.isEmpty ? path : "\(path)?\(query.joined(separator: "&"))"
        self.step += 1
        let connection = try self.cluster.open(route.method, address, body, as: token ?? self.token)
        let early = try self.cluster.holdingJobs {
            let status = try? self.request("POST", Self.rollback).status
            self.expect(
                status == 200,
                .otherRollback,
                "a rollback waited for \(operation), or failed"
            )
            return try connection.response()?.status
        }
        let answer = try self.answer(of: connection)
        self.trace?("\(self.step). \(operation): \(answer.status) \(answer.body["detail"].text)")
        let hasSucceeded = answer.status < 300
        self.tallies[operation]?.sent += 1
        if hasSucceeded { self.tallies[operation]?.succeeded += 1 }
        self.expect(
            cost != .high || !hasSucceeded || early == nil,
            .sharedWork,
            "\(operation) did its work on a shared thread"
        )
        self.expect(
            cost != .excessive || !hasSucceeded,
            .sharedWork,
            "\(operation) had no limit of work"
        )
        self.expect(
            answer.status < 500,
            .survival,
            "\(operation): \(answer.status) \(answer.body.json)"
        )
        self.checkLog()
        return answer.body
    }

    /// Reads the API's operations, and creates both tenants.
    private func prepare() throws {
        for (path, methods) in try self.request("GET", "/openapi.json").body["paths"].members
        where !path.hasPrefix("/cluster") {
            for (method, operation) in methods.members {
                let id = operation["operationId"].text
                self.routes[id] = Route(
                    method: method.uppercased(),
                    path: path,
                    parameters: operation["parameters"].items
                )
                self.tallies[id] = TeamRun.Tally()
            }
        }
        for path in [
            "/organizations/quiet", "/environments/quiet/production", "/organizations/greedy",
        ] {
            _ = try self.request("PUT", path, [:])
        }
        _ = try self.request("POST", "/environments/quiet/production/flags", ["key": "pay"])
        let administrator: Value = ["id": "boss", "role": "organization_admin"]
        self.token = try self.request("POST", "/organizations/greedy/tokens", administrator).body[
            "secret"
        ].text
    }

    /// A request of the operator.
    private func request(_ method: String, _ path: String, _ body: Value = .null) throws -> Answer {
        try self.answer(of: self.cluster.open(method, path, body, as: VirtualCluster.operatorToken))
    }

    /// Waits for a response, or for the start of a stream of events.
    private func answer(of connection: VirtualConnection) throws -> Answer {
        var answer = Answer(status: 0, body: .null)
        try self.cluster.wait(for: "the response of step \(self.step)") {
            guard let response = try connection.response(),
                response.isComplete
                    || response.headers("content-type").contains(where: {
                        $0.hasPrefix("text/event-stream")
                    })
            else { return false }
            answer = Answer(
                status: response.status,
                body: (try? JSONReader.value(response.body)) ?? .null
            )
            return true
        }
        return answer
    }

    /// Stops the node, restores a copy of its record store, and starts it again.
    private func checkBackup() throws {
        self.cluster.advance(by: .seconds(3))
        let before = try self.cluster.store().contents()
        try self.cluster.stop(1)
        do {
            let restored = try self.cluster.restoredContents(of: 1)
            self.expect(
                restored.flags == before.flags && restored.segments == before.segments
                    && restored.companies == before.companies
                    && restored.releases == before.releases
                    && restored.proposals == before.proposals
                    && restored.changeSets == before.changeSets,
                .backup,
                "the restored state differs"
            )
        } catch {
            self.expect(false, .backup, "\(error)")
        }
        try self.cluster.start(1)
        try self.cluster.waitUntilCurrent()
        self.checkLog()
    }

    private func checkLog() {
        let errors = self.cluster.log.entries.dropFirst(self.loggedErrors)
        self.loggedErrors += errors.count
        self.expect(errors.isEmpty, .survival, "\(Array(errors))")
    }

    private func expect(_ holds: Bool, _ check: Check, _ message: @autoclosure () -> String) {
        guard !holds else { return }
        self.violations.append(Violation(check: check, step: self.step, message: message()))
    }
}
