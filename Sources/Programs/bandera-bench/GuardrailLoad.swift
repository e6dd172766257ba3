internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import LocalCluster

/// Traffic for releases at 50 % whose error rate must stay below 2 %.
struct GuardrailLoad {
    static let requestsPerSecond = 1_000
    private static let unitsPerReport = 2_000
    /// Units that are reported and not yet replicated; more would overflow the buffers of the nodes.
    private static let unitsAheadMax = 60_000

    let cluster: LocalCluster
    let client: AdministrationClient
    let environment: EnvironmentID

    /// Serves requests with one default SDK per region; after `healthy` milliseconds the feature always fails.
    ///
    /// - Returns: the milliseconds from the first error until the flag is off in all SDKs.
    func rollBack(_ key: FlagKey, after healthy: Int, killsLeader: Bool) async throws -> Double {
        let leader = try await self.cluster.leader(within: .seconds(30))
        let release = try await self.release(key)
        let sdks = try self.cluster.nodes.map { try self.sdk(in: $0.region) }
        for sdk in sdks { try await sdk.waitForRevision(release) }
        let witness = (0...).lazy.map(Self.user).first { sdks[0].isEnabled(key, context: $0) }
        let start = ContinuousClock.now
        var (requests, firstError) = (0, ContinuousClock.Instant?.none)
        repeat {
            let elapsed = Int((ContinuousClock.now - start) / .milliseconds(1))
            guard elapsed < healthy + 60_000 else { throw ValidationError("no rollback in 60 s") }
            while requests < elapsed * Self.requestsPerSecond / 1_000 {
                requests += 1
                let (sdk, user) = (sdks[requests % sdks.count], Self.user(requests))
                guard sdk.isEnabled(key, context: user), elapsed >= healthy else { continue }
                if firstError == nil, killsLeader { try self.cluster.killNow(leader) }
                firstError = firstError ?? .now
                sdk.track(.error, key, context: user)
            }
            try await Task.sleep(for: .milliseconds(10))
        } while firstError == nil
            || sdks.contains { $0.isEnabled(key, context: witness ?? .unsaid) }
        let time = ContinuousClock.now - (firstError ?? start)
        for sdk in sdks { await sdk.shutdown() }
        if killsLeader {
            try await self.cluster.restart(leader)
            try await self.cluster.caughtUp(leader, to: release)
        }
        return time / .milliseconds(1)
    }

    /// Reports units with one exposure each, as fast as the cluster replicates them.
    func fill(_ units: Int) async throws -> Report {
        BenchProcess.progress("reporting \(units) units")
        let key = FlagKey("units")
        let phase = try await self.release(key)
        let nodes = self.cluster.nodes.map(\.id)
        for node in nodes { try await self.cluster.caughtUp(node, to: phase) }
        let (before, start) = (try self.meanResidentBytes(), ContinuousClock.now)
        for (index, first) in stride(from: 0, to: units, by: Self.unitsPerReport).enumerated() {
            _ = try await self.wait(for: first - Self.unitsAheadMax, of: key)
            let rows = (first..<min(units, first + Self.unitsPerReport)).map {
                Observations.Row(
                    unit: .random(in: 0...UInt64.max),
                    record: UnitRecord(arms: 1 << ($0 % 2), totals: [EventTotal(count: 1)])
                )
            }
            let now = Timestamp(milliseconds: BenchProcess.wallMilliseconds())
            var report = UsageReport(environment: self.environment, start: now)
            report.observations = [
                Observations(environment: self.environment, flag: key, phase: phase, rows: rows)
            ]
            _ = try await self.cluster.client(of: nodes[index % nodes.count]).reportUsage(report)
        }
        let counted = Double(try await self.wait(for: units, of: key))
        var report = Report()
        report.add("counted", Int(counted))
        report.add("per_second", counted / ((ContinuousClock.now - start) / .seconds(1)), digits: 0)
        report.add(
            "resident_bytes_each",
            (try self.meanResidentBytes() - before) / counted,
            digits: 0
        )
        return report
    }

    /// Waits until so many units are counted or dropped, and returns the counted ones.
    private func wait(for units: Int, of key: FlagKey) async throws -> UInt64 {
        let request = ExperimentsRequest(environment: self.environment, flag: key.rawValue)
        return try await Patience.wait(.seconds(60), for: "\(units) units") {
            let quality = try? await self.client.call(request).experiments.first?.result?.quality
            let counted = quality?.arms.reduce(0) { $0 + $1.units } ?? 0
            return counted + (quality?.droppedEvents ?? 0) >= units ? counted : nil
        }
    }

    private func meanResidentBytes() throws -> Double {
        let sizes = try self.cluster.nodes.map { try self.cluster.usage(of: $0.id).residentBytes }
        return Double(sizes.reduce(0, +)) / Double(sizes.count)
    }

    private func release(_ key: FlagKey) async throws -> Revision {
        let flag = FlagDefinition(key: key, enabled: true, status: .active)
        _ = try await self.client.write(.createFlag(self.environment, flag))
        let half = RolloutPercentage(thousandths: 50_000)
        let plan = ReleasePlan(
            steps: [
                ReleaseStep(rollout: half, holdMilliseconds: 3_600_000), ReleaseStep(rollout: .all),
            ],
            guardrails: [Guardrail(metric: .errorRate, threshold: 0.02)]
        )
        return try await self.client.write(.startRelease(self.environment, key, plan))
    }

    private func sdk(in region: String) throws -> BanderaClient {
        let access = self.cluster.access
        return try BanderaClient(
            ClientConfiguration(
                endpoints: access.endpoints,
                region: region,
                environment: self.environment,
                credentials: access.credentials,
                cluster: access.cluster
            )
        )
    }

    private static func user(_ number: Int) -> EvaluationContext {
        EvaluationContext(targetingKey: "user-\(number)")
    }
}
