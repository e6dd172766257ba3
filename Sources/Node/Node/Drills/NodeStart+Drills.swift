internal import FoundationEssentials
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import RaftStorage

/// What a drill has left for the start of a node.
extension NodeStart {
    /// Makes a start, once drills let the node start.
    static func prepare(
        _ configuration: NodeConfiguration,
        mayInitialize: Bool,
        in environment: NodeEnvironment,
        logger: Logger
    ) async throws(NodeError) -> NodeStart {
        var start = NodeStart(
            configuration: configuration,
            mayInitialize: mayInitialize,
            environment: environment,
            time: NodeTime(environment.clock),
            logger: logger
        )
        guard configuration.allowsDrills else {
            // What a drill had changed is as before all the same.
            try HeldStart.read(from: configuration.data)?.remove(from: configuration.data)
            return start
        }
        let drills = DrillFaults(
            environment,
            in: configuration.data,
            roundTrips: configuration.simulatedRoundTrips,
            left: try await start.serveDrill()
        )
        start.drills = drills
        start.environment = drills.environment(over: environment)
        start.time = NodeTime(start.environment.clock)
        return start
    }

    /// Waits until a drill lets the node start.
    ///
    /// - Returns: what is left of it then.
    private mutating func serveDrill() async throws(NodeError) -> DrillRemains {
        let folder = self.configuration.data
        guard let held = try HeldStart.read(from: folder) else {
            DrillCertificate(in: folder).remove()
            return DrillRemains()
        }
        self.logger.notice(
            "a drill holds this node",
            metadata: ["milliseconds": "\(held.remaining)"]
        )
        // Its ports may be taken by others meanwhile.
        self.listensPatiently = true
        switch held.change {
        case .nothing:
            await held.wait()
            held.remove(from: folder)
            return DrillRemains()
        case .log:
            let finding = try self.tryDamagedLog(held)
            await held.wait()
            held.remove(from: folder)
            return DrillRemains(finding: finding)
        case .certificate(let certificate, let key):
            return DrillRemains(
                end: try self.useCertificate(certificate, key: key, during: held)
            )
        }
    }

    /// Damages the log, starts with it, and repairs it.
    ///
    /// - Returns: what the node said to the damage; empty when it did not notice.
    private func tryDamagedLog(_ start: HeldStart) throws(NodeError) -> String {
        let folder = "\(self.configuration.data)/log"
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        let oldest = names.filter { $0.hasSuffix(".log") }.min() ?? ""
        let part = FilePart(
            path: "\(folder)/\(oldest)",
            offset: DrillLimits.damageOffset,
            count: DrillLimits.damageBytes
        )
        guard let part, part.bytes.contains(where: { $0 != 0 }) else {
            throw NodeError(.storage, "the log in \(folder) is too short to be damaged")
        }
        var held = start
        held.original = part
        // Before the damage, so that every start from now on repairs it.
        try held.write(to: self.configuration.data)
        try part.write(part.bytes.map { ~$0 })
        defer { try? part.write() }
        do throws(NodeError) {
            try self.openLog(in: self.configuration.data, self.environment.files).close()
            return ""
        } catch {
            self.logger.error("a drill damaged the log", metadata: ["error": "\(error)"])
            // What to do next is for a node whose log is really damaged.
            return error.message.split(separator: ". ").first.map(String.init) ?? error.message
        }
    }

    /// Has the node go by another certificate until the drill is over, and by its own one again then.
    ///
    /// - Returns: ends it earlier.
    private mutating func useCertificate(
        _ certificate: String,
        key: String,
        during held: HeldStart
    ) throws(NodeError) -> @Sendable () -> Void {
        let own = self.configuration.credentials
        let files = DrillCertificate(in: self.configuration.data)
        try files.use(certificate, key: key)
        self.configuration.credentials.certificate = files.certificate
        self.configuration.credentials.key = files.key
        let folder = self.configuration.data
        let logger = self.logger
        let end: @Sendable () -> Void = {
            held.remove(from: folder)
            do throws(NodeError) {
                try files.follow(own)
            } catch {
                logger.error(
                    "the node keeps the certificate of a drill: restart it",
                    metadata: ["error": "\(error)"]
                )
            }
        }
        MultiThreadedEventLoopGroup.singleton.next().scheduleTask(
            in: .milliseconds(held.remaining),
            end
        )
        return end
    }
}
