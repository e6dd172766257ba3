internal import BanderaClient
package import BanderaTLS
internal import BanderaTransport
package import BanderaWire
internal import Flags
internal import FoundationEssentials
package import Logging
internal import Measurement
package import NIOCore
package import Node
internal import Service

/// A relay without its listeners: its feeds and doors.
///
/// ``Relay`` connects it to sockets. A test calls its doors directly.
package final class RelayCore: Sendable {
    /// The parts that the relay's event loop shares with other threads.
    struct Parts: Sendable {
        let configuration: RelayConfiguration
        let time: NodeTime
        let runtime: any NodeRuntime
        let workers: Workers
        /// Writes the credentials, in order.
        let files: JobThread
        let connector: Connector?
        let logger: Logger
        var certificates: NodeCertificates?
        var webTLS: RenewableTLSContext?
    }

    let parts: Parts
    let group: any EventLoopGroup
    package let doors: NIOLoopBound<MountedDoors>
    private let loop: NIOLoopBound<RelayLoop>

    /// Reads the certificates, and assembles a relay that has not started.
    package init(
        _ configuration: RelayConfiguration,
        in environment: NodeEnvironment,
        logger: Logger
    ) async throws {
        let parts = try Self.prepare(configuration, in: environment, logger: logger)
        self.parts = parts
        self.group = environment.runtime.makeEventLoops(count: 1)
        let eventLoop = self.group.next()
        do {
            (self.loop, self.doors) = try await eventLoop.submit {
                let loop = try RelayLoop(parts, on: eventLoop)
                let log = RequestLog(
                    logger: logger,
                    slowMilliseconds: Int64(environment.slowMilliseconds)
                )
                let doors = MountedDoors(on: loop, requestLog: log)
                return (
                    NIOLoopBound(loop, eventLoop: eventLoop),
                    NIOLoopBound(doors, eventLoop: eventLoop)
                )
            }.get()
        } catch let error as BanderaError {
            throw NodeError(.configuration, error.message)
        }
    }

    /// The certificate of the client port; `nil` for a sidecar, which has none.
    package var clientTLS: (any TLSContextSource)? { self.parts.certificates?.clientServer }

    /// The greeting of the client port.
    package var hello: Settings {
        let configuration = self.parts.configuration
        return Settings(
            limits: TransportLimits().wire,
            cluster: configuration.identity?.cluster ?? "",
            nodeID: configuration.id,
            region: configuration.region,
            format: FormatLevel.newest
        )
    }

    /// Reads the data folder, and connects in the background.
    package func start() async throws {
        try await self.loop.eventLoop.submit { self.loop.value.start() }.get()
    }

    /// Has the cluster forget the relay, so that no SDK is sent to it.
    package func leave() async {
        try? await self.loop.eventLoop.flatSubmit { self.loop.value.leave() }.get()
    }

    /// Passes on the usage that waits, and ends the threads.
    package func stop() async {
        let loop = self.loop
        let runtime = self.parts.runtime
        let end = runtime.uptime + MeasurementLimits.flushTimeout
        while (try? await loop.eventLoop.submit({ loop.value.flushUsage() }).get()) == false,
            runtime.uptime < end
        {
            try? await runtime.sleep(for: .milliseconds(10))
        }
        try? await loop.eventLoop.flatSubmit { loop.value.stop() }.get()
        await self.parts.workers.stop()
        await self.parts.files.stop()
        await runtime.stop(self.group)
    }

    private static func prepare(
        _ configuration: RelayConfiguration,
        in environment: NodeEnvironment,
        logger: Logger
    ) throws(NodeError) -> Parts {
        do {
            try FileManager.default.createDirectory(
                atPath: configuration.data,
                withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700]
            )
            try SmallFile.checkReplaceable("\(configuration.data)/flags")
        } catch {
            throw NodeError(
                .configuration,
                "cannot write to the folder \(configuration.data): set \"data\" or BANDERA__DATA to one that lasts"
            )
        }
        var parts = Parts(
            configuration: configuration,
            time: NodeTime(environment.clock),
            runtime: environment.runtime,
            workers: Workers(on: environment.runtime),
            files: JobThread(on: environment.runtime),
            connector: environment.connector,
            logger: logger
        )
        (parts.certificates, parts.webTLS) = try self.certificates(
            of: configuration,
            time: parts.time,
            logger: logger
        )
        return parts
    }

    static func certificates(
        of configuration: RelayConfiguration,
        time: NodeTime,
        logger: Logger
    ) throws(NodeError) -> (NodeCertificates?, web: RenewableTLSContext?) {
        do throws(TLSError) {
            if let (credentials, cluster) = configuration.identity {
                let certificates = try NodeCertificates(
                    credentials,
                    naming: .anyRelay(cluster: cluster),
                    of: cluster,
                    web: configuration.web,
                    time: time,
                    logger: logger
                )
                return (certificates, certificates.webServer)
            }
            _ = try TrustedAuthorities.read(.file(configuration.authority))
            guard let files = configuration.web?.certificate else { return (nil, nil) }
            let tls = TLSConfiguration.publicServer(
                certificate: .file(files.path),
                key: .file(files.key),
                protocols: NodeLimits.webProtocols
            )
            return (nil, try RenewableTLSContext(tls))
        } catch {
            throw NodeError(.identity, "\(error)")
        }
    }
}
