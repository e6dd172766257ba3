internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaTLS
internal import Certificates
internal import DrillRunner
internal import Drills
internal import Flags
internal import LocalCluster

/// The command `bandera drill run`.
struct DrillRunCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract: "Run drills, one after the other, and report a verdict for each.",
        discussion: """
              bandera drill run leader-kill
              bandera drill run region-loss isolate --objectives objectives.yaml
              bandera drill run all
              bandera drill run my-drill.yaml

            Without connection settings, or with --demo, the drill starts a demo cluster of its \
            own. A cluster on other machines is used only with --confirm and its name.

            Ctrl-C ends all faults and then the drill.

            Exit status: 0 if all objectives were met, 1 if not, 2 if a drill was refused or \
            cancelled. JSON fields: those of 'bandera drill report', or reports (a list) for \
            several drills.
            """
    )

    @Argument(
        help: ArgumentHelp("The names of drills, files with drills, or all.", valueName: "drill")
    )
    var drills: [String]

    @ArgumentParser.Flag(help: "Start a demo cluster for the drills.")
    var demo = false

    @Option(
        help:
            "The regions of the nodes of the demo cluster, separated by commas (default: MX,CO,AR)."
    )
    var regions: String?

    @Option(
        help: "A YAML or JSON file with objectives that replace the standard ones.",
        completion: .file(extensions: ["yaml", "json"])
    )
    var objectives: String?

    @Option(help: ArgumentHelp("The name of a cluster on other machines.", valueName: "cluster"))
    var confirm: String?

    @Option(
        name: .customLong("ca-key"),
        help: ArgumentHelp(
            "The private key of the CA, for drills that issue certificates (default: ca-key.pem "
                + "beside the CA certificate, if it exists).",
            valueName: "file"
        ),
        completion: .file(extensions: ["pem", "key"])
    )
    var authorityKey: String?

    @OptionGroup var connection: PlaceOptions

    func run() async throws {
        let standard = try DrillFiles.objectives(self.objectives)
        let plans = try DrillFiles.named(self.drills, standard)
        let settings = try self.connection.settings(
            environment: Files.environment,
            read: Files.read
        )
        let format = OutputFormat.chosen(settings.output)
        let isDemo = self.demo || settings.endpoints.isEmpty
        guard isDemo || self.regions == nil else {
            throw CommandFailure.usage("--regions is for a demo cluster: add --demo")
        }
        let regions = try DemoCluster.regions(self.regions ?? DemoCluster.standardRegions)
        Interruption.endsCommand()
        OpenFiles.raiseLimit()
        var outcome = Outcome()
        if isDemo {
            DrillProgress.say("starting a demo cluster in \(regions.joined(separator: ", "))")
            let cluster = try await DemoCluster.start(regions: regions)
            do {
                outcome = try await self.run(plans, on: cluster.access)
            } catch {
                await cluster.destroy()
                throw error
            }
            await cluster.destroy()
        } else {
            let configuration = try settings.administration()
            outcome = try await self.run(
                plans,
                on: ClusterAccess(
                    endpoints: configuration.endpoints,
                    credentials: configuration.credentials,
                    cluster: configuration.cluster
                )
            )
        }
        if !outcome.reports.isEmpty {
            let document = try DrillRendering.document(outcome.reports, isList: plans.count > 1)
            StandardStreams.output(document.rendered(format))
        }
        if let failure = outcome.failure(of: plans.count) { throw failure }
    }

    /// What came of the drills.
    struct Outcome {
        var reports: [DrillReport] = []
        /// The names of those that did not begin.
        var refused: [String] = []

        /// Why the program does not succeed; `nil` when all drills passed.
        func failure(of count: Int) -> CommandFailure? {
            let begun = self.reports.count + self.refused.count
            if begun < count || self.reports.contains(where: { $0.reason == "interrupted" }) {
                return .usage("the drill was interrupted")
            }
            func names(_ verdict: DrillReport.Verdict) -> String? {
                let names = self.reports.filter { $0.verdict == verdict }.map(\.drill)
                return names.isEmpty ? nil : names.joined(separator: ", ")
            }
            let parts = [
                names(.failed).map { "objectives were not met: \($0)" },
                names(.stopped).map { "stopped early: \($0)" },
            ].compactMap(\.self)
            guard parts.isEmpty else {
                return CommandFailure(.failed, parts.joined(separator: "; "))
            }
            guard !self.refused.isEmpty else { return nil }
            return .usage("refused: \(self.refused.joined(separator: ", "))")
        }
    }

    private func run(_ plans: [DrillPlan], on access: ClusterAccess) async throws -> Outcome {
        var outcome = Outcome()
        try await self.checkRight(access)
        for plan in plans where !Interruption.isRequested {
            do {
                // The leader may be another one than before.
                let site = try await DrillSite(access)
                try self.checkPlace(site)
                var run = DrillRun(plan, on: site)
                run.authority = try self.authority(access)
                run.isInterrupted = { Interruption.isRequested }
                run.progress = { DrillProgress.say(plan, $0) }
                let report = try await run.run()
                outcome.reports.append(report)
                DrillProgress.say("\(plan.name): \(report.verdict.rawValue)\(Self.saved(report))")
            } catch let error as DrillError {
                for problem in error.problems { DrillProgress.say("\(plan.name): \(problem)") }
                outcome.refused.append(plan.name)
            } catch let error as BanderaError {
                throw CommandFailure(error, doing: "cannot run the drill \(plan.name)")
            }
        }
        return outcome
    }

    /// Keeps a report; says where, or why not.
    private static func saved(_ report: DrillReport) -> String {
        do throws(CommandFailure) {
            return ", see \(try DrillArchive.save(report))"
        } catch {
            return "; the report is not kept: \(error.what)"
        }
    }

    /// Refuses who may not inject faults, before anything else is wrong for them.
    private func checkRight(_ access: ClusterAccess) async throws(CommandFailure) {
        do throws(BanderaError) {
            let client = try access.client()
            defer { client.shutdown() }
            try await client.require(.manageCluster)
        } catch {
            throw CommandFailure(error, doing: "cannot run drills")
        }
    }

    /// Refuses a cluster that serves others unless the operator named it.
    private func checkPlace(_ site: DrillSite) throws(CommandFailure) {
        if let confirm = self.confirm, confirm != site.cluster {
            throw .usage("--confirm names \(confirm), but this is the cluster \(site.cluster)")
        }
        guard !site.isLocal, self.confirm == nil else { return }
        throw .usage(
            "the cluster \(site.cluster) runs on other machines, and a drill lets its nodes fail",
            next: "add --confirm \(site.cluster) if that is what you want"
        )
    }

    /// The authority that issued the certificates, if its key is at hand.
    private func authority(
        _ access: ClusterAccess
    ) throws(CommandFailure) -> CertificateAuthority? {
        let certificate = access.authorityPath
        let folder = certificate.lastIndex(of: "/").map { certificate[...$0] } ?? ""
        let beside = ["ca-key.pem", "ca.key"].map { folder + $0 }.first(where: Files.exist)
        guard let key = self.authorityKey ?? beside else { return nil }
        do throws(TLSError) {
            return try CertificateAuthority.load(certificatePath: certificate, keyPath: key)
        } catch {
            throw .usage("cannot use the key of the CA: \(error)")
        }
    }
}
