internal import ArgumentParser
internal import FoundationEssentials
internal import LocalCluster

extension CompareCommand {
    struct Etcdctl: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Compares the command line with etcdctl: its start, and one read over TLS.",
            discussion: "Needs the Debian packages \(Self.packages)."
        )

        private static let hyperfine = "/usr/bin/hyperfine"
        private static let packages = "\(EtcdTurns.packages) hyperfine"

        @OptionGroup var options: TurnOptions

        func run() async throws {
            try Program.require(
                EtcdTurns.etcd,
                EtcdTurns.etcdctl,
                Self.hyperfine,
                from: Self.packages
            )
            try await ClusterOptions.withCluster(of: self.options.binary) { cluster in
                let tenant = LoadTenant(client: try cluster.client(of: 1))
                try await tenant.prepare()
                let environment = try await tenant.environment("commands")
                try await tenant.fill(environment, flags: 1)
                let etcd = try await EtcdTurns(WritePlan(clients: 1), writesPerTurn: 1)
                defer { extendLifetime(etcd) }
                var report = Report()
                report.add("bench", "compare etcdctl")
                report.add("turns", self.options.turns)
                report.add(
                    "start",
                    try await self.compare(
                        [cluster.executable, "--version"],
                        [EtcdTurns.etcdctl, "version"]
                    )
                )
                let list = [cluster.executable, "flag", "list", "--environment", "\(environment)"]
                let get = [EtcdTurns.etcdctl, "get", "--prefix", EtcdTurns.keyPrefix]
                report.add(
                    "read",
                    try await self.compare(
                        list + cluster.connectionArguments,
                        get + etcd.connectionArguments(port: etcd.ports[0])
                    )
                )
                print(report.json())
            }
        }

        private func compare(_ own: [String], _ other: [String]) async throws -> Report.Field {
            var (owns, others): ([Double], [Double]) = ([], [])
            for _ in 0..<self.options.turns {
                owns.append(try await self.milliseconds(own))
                others.append(try await self.milliseconds(other))
            }
            var report = Report()
            report.add("bandera_ms", owns.median)
            report.add("etcdctl_ms", others.median)
            report.add("over_etcdctl", owns, over: others)
            return .object(report)
        }

        private func milliseconds(_ command: [String]) async throws -> Double {
            struct Timing: Decodable { let median: Double }
            let scratch = try ScratchFolder(under: BenchProcess.temporaryFolder)
            defer { scratch.remove() }
            let path = "\(scratch.path)/times.json"
            let line = command.map { "\"\($0)\"" }.joined(separator: " ")
            try await Program.output(
                Self.hyperfine,
                ["--shell=none", "--warmup=1", "--runs=5", "--export-json", path, line]
            )
            let found = try JSONDecoder().decode(
                [String: [Timing]].self,
                from: Data(contentsOf: URL(filePath: path))
            )
            return (found["results"]?.first?.median ?? .nan) * 1e3
        }
    }
}
