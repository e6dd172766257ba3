internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaCrypto
internal import BanderaTLS
internal import FoundationEssentials
internal import LocalCluster
internal import NIOPosix

/// Backs up and restores a large record store with the real commands.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Measures backup, verification and restore, beside a synchronized disk copy.",
        discussion: "Needs free disk space of about six times the size."
    )

    @Option(help: "The size to which the record store is filled.")
    var megabytes = 1_024

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    func validate() throws {
        try self.require("--megabytes", self.megabytes, in: 1...65_536)
    }

    func run() async throws {
        try await ClusterOptions.withCluster(of: self.binary, StoreFill.configuration) { cluster in
            let client = try cluster.access.client(timeout: .seconds(20))
            defer { client.shutdown() }
            let tenant = LoadTenant(client: client)
            try await tenant.prepare()
            let fill = try await StoreFill.run(
                cluster,
                tenant.environment("backup"),
                megabytes: self.megabytes,
                on: MultiThreadedEventLoopGroup.singleton.next()
            )
            let key = "\(try cluster.node(1).folder)/backup.key"
            try Data(Base64Address.random().utf8).write(to: URL(filePath: key))
            var report = Report()
            report.add("bench", "backup")
            report.add("ledger_mib", Int(fill.ledgerBytes >> 20))
            for (name, options) in [("plain", []), ("encrypted", ["--passphrase-file", key])] {
                report.add(name, .object(try await self.measure(cluster, options: options)))
            }
            print(report.json())
        }
    }

    private func measure(_ cluster: LocalCluster, options: [String]) async throws -> Report {
        let node = try cluster.node(1)
        let scratch = try ScratchFolder(under: node.folder)
        defer { scratch.remove() }
        let file = "\(scratch.path)/flags.backup"
        let configuration = "\(scratch.path)/node.json"
        let settings = """
            {"cluster": "\(cluster.access.cluster)", "node": 9, "data": "data",
             "members": [{"id": 9, "region": "MX", "peer": "localhost:1", "client": "localhost:2"}],
             "tls": {"ca": "ca.pem", "certificate": "node-9.pem", "key": "node-9-key.pem"}}
            """
        try Data(settings.utf8).write(to: URL(filePath: configuration))
        let bandera = try BanderaExecutable.locate(self.binary)
        let steps = [
            ("backup", ["cluster", "backup", file] + (try cluster.connectionArguments)),
            ("verify", ["cluster", "verify-backup", file]),
            ("restore", ["cluster", "restore", file, "--config", configuration]),
        ]
        var report = Report()
        for (name, arguments) in steps {
            BenchProcess.progress(name)
            report.add("\(name)_seconds", try await Program.seconds(bandera, arguments + options))
        }
        report.add("disk_copy_seconds", try await DiskCopy.seconds(of: file, under: scratch.path))
        return report
    }
}
