internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Ledger
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Panel
internal import PeerProtocol
internal import Raft
internal import RaftStorage
internal import Replica
internal import Service

/// The steps from a configuration to a running node.
///
/// Whatever fails, nothing is left open.
struct NodeStart {
    @Indirect var configuration: NodeConfiguration
    /// Whether an empty data folder may be made into that of a new cluster's node.
    let mayInitialize: Bool
    var environment: NodeEnvironment
    var time: ClusterTime
    /// Whether a port that is taken is waited for.
    var listensPatiently = false
    /// What the node can be asked to suffer; `nil` unless its configuration allows drills.
    var drills: DrillFaults?
    let logger: Logger
    let metrics = NodeMetrics()

    /// What the data folder held.
    struct Recovery {
        let storage: LogStorage<PosixFileSystem>
        let folder: LedgerFolder
        let ledger: Ledger
        let store: FlagStore
        let log: RestoredLog
        /// The identity of the data folder.
        let diskID: UInt64
        /// How often a node has started on it, this time included.
        let startNumber: UInt64
        /// What was received of a snapshot before.
        let incoming: IncomingSnapshot?
        let partial: PartialSnapshot?
    }

    func run() async throws -> Node {
        let certificates = try self.makeCertificates()
        let access = try self.makeAccessPolicy()
        ContainerLimits.current.log(
            clientThreads: self.configuration.clientThreads,
            to: self.logger
        )
        let recovery = try await self.recoverWithRoom()
        certificates.follow(recovery.store.cluster.revocations)
        let consensusGroup = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let clientGroup =
            self.configuration.clientThreads == 0
            ? consensusGroup
            : MultiThreadedEventLoopGroup(numberOfThreads: self.configuration.clientThreads)
        do {
            return try await self.assemble(
                recovery,
                certificates,
                access,
                consensusGroup,
                clientGroup
            )
        } catch {
            try? await clientGroup.shutdownGracefully()
            try? await consensusGroup.shutdownGracefully()
            throw error
        }
    }

    // MARK: Assembly

    private func assemble(
        _ recovery: Recovery,
        _ certificates: NodeCertificates,
        _ access: AccessPolicy,
        _ consensusGroup: MultiThreadedEventLoopGroup,
        _ clientGroup: MultiThreadedEventLoopGroup
    ) async throws -> Node {
        let incarnation = UInt64.random(in: 1...UInt64.max)
        let consensusEventLoop = consensusGroup.next()
        let consensus = try await self.makeConsensus(
            recovery,
            incarnation: incarnation,
            on: consensusEventLoop
        )
        let (drills, folder) = (self.drills, recovery.folder)
        drills?.logCompacted(through: recovery.storage.base.index)
        let log = LogThread(storage: recovery.storage, durations: self.metrics.logAppends) {
            event in
            if case .compacted(let base) = event { drills?.logCompacted(through: base.index) }
            consensusEventLoop.execute { consensus.value.received(event) }
        }
        let ledger = LedgerThread(
            ledger: recovery.ledger,
            folder: folder,
            applied: recovery.store.applied,
            durations: self.metrics.recordTransactions
        ) { event in
            if case .installed = event { drills?.countSnapshot() }
            consensusEventLoop.execute { consensus.value.received(event) }
        }
        let current: @Sendable () -> Ledger = { ledger.ledger }
        let source = SnapshotSource(
            folder: folder,
            ledger: current,
            bytesPerSecond: self.configuration.snapshotBytesPerSecond,
            logger: self.logger
        ) { event in
            consensusEventLoop.execute { consensus.value.received(event) }
        }
        let sink = SnapshotSink(folder: folder, partial: recovery.incoming, logger: self.logger) {
            event in
            consensusEventLoop.execute { consensus.value.received(event) }
        }
        let threads = NodeThreads(
            consensusGroup: consensusGroup,
            clientGroup: clientGroup,
            log: log,
            ledger: ledger,
            answers: AnswerThread(),
            events: EventThreads(self.configuration, time: self.time, logger: self.logger),
            source: source,
            sink: sink,
            backups: BackupCopier(self.configuration, folder: folder, ledger: ledger)
        )
        do {
            return try await self.serve(
                recovery,
                certificates,
                self.surroundings(incarnation, access, certificates, threads, consensus),
                consensus,
                threads
            )
        } catch {
            await threads.stopWork()
            throw error
        }
    }

    /// Opens the two ports and lets the consensus loop begin.
    private func serve(
        _ recovery: Recovery,
        _ certificates: NodeCertificates,
        _ surroundings: ClientLoop.Surroundings,
        _ consensus: NIOLoopBound<ConsensusLoop>,
        _ threads: NodeThreads
    ) async throws -> Node {
        let failure = FailureSignal()
        let clients = try await self.makeClients(
            threads.clientGroup,
            store: recovery.store,
            surroundings
        )
        let servers = try await self.listen(certificates, clients, consensus, threads.clientGroup)
        let web: GatewayServer?
        do {
            web = try await self.listenForWeb(certificates, threads.clientGroup) {
                clients.doors(on: $0).web
            }
        } catch {
            await servers.client.shutdown(grace: .zero)
            await servers.peer.shutdown(grace: .zero)
            throw error
        }
        let uptimeFile = UptimeFile(in: self.configuration.data, thread: threads.marks)
        let first = clients[0].loop
        try await consensus.eventLoop.submit {
            consensus.value.start(
                ConsensusLoop.Surroundings(
                    configuration: self.configuration,
                    log: threads.log,
                    ledger: threads.ledger,
                    applier: threads.applier,
                    source: threads.source,
                    sink: threads.sink,
                    backups: threads.backups,
                    clients: clients.map { $0.port },
                    metrics: self.metrics,
                    clientLevels: surroundings.clientLevels,
                    uptimeFile: uptimeFile,
                    events: threads.events.keeper,
                    write: { write in
                        first.eventLoop.execute {
                            first.value.submitOwn(write, .background { _ in })
                        }
                    },
                    certificates: certificates,
                    makeLink: self.linkMaker(consensus.value, certificates),
                    fail: { failure.fail($0) }
                )
            )
        }.get()
        return Node(
            start: self,
            certificates: certificates,
            consensus: consensus,
            clients: clients.map(\.loop),
            notifications: NotificationHost(loop: clients[0].loop, node: surroundings),
            clientServer: servers.client,
            peerServer: servers.peer,
            webServer: web,
            threads: threads,
            failure: failure
        )
    }

    /// What all client loops share, and their way to the consensus loop.
    private func surroundings(
        _ incarnation: UInt64,
        _ access: AccessPolicy,
        _ certificates: NodeCertificates,
        _ threads: NodeThreads,
        _ consensus: NIOLoopBound<ConsensusLoop>
    ) -> ClientLoop.Surroundings {
        let eventLoop = consensus.eventLoop
        return ClientLoop.Surroundings(
            cluster: self.configuration.cluster,
            local: self.configuration.local,
            incarnation: incarnation,
            access: access,
            web: self.configuration.web,
            regionMap: self.configuration.regionMap,
            requestLog: RequestLog(
                logger: self.logger,
                slowMilliseconds: Int64(self.environment.slowMilliseconds)
            ),
            signIn: SignInSettings(
                address: self.configuration.web?.address ?? "",
                origin: self.configuration.web?.site(of: self.configuration.local) ?? "",
                providers: self.configuration.web?.providers ?? [:]
            ),
            certificates: certificates,
            ledger: threads.ledger,
            answers: threads.answers,
            planners: threads.planners,
            downloads: BackupDownloads(copier: threads.backups),
            usage: UsageCounter(
                node: self.configuration.node.rawValue,
                region: self.configuration.local.region,
                loopCount: max(1, self.configuration.clientThreads),
                keeper: threads.events.keeper
            ),
            events: threads.events,
            notifier: Notifier(self.configuration.notifications),
            signals: SignalCollector(servers: self.configuration.prometheus),
            group: GroupWatch(self.configuration, logger: self.logger),
            watches: WatchCounts(),
            streams: SDKStreams(
                node: self.configuration.node.rawValue,
                region: self.configuration.local.region
            ),
            relays: RelayRegistry(),
            metrics: self.metrics,
            dataFolder: self.configuration.data,
            time: self.time,
            startedAt: self.time.clock.moment,
            drills: self.drills,
            drillReports: self.configuration.web?.drillReports.map(DrillFolder.init),
            ask: { requests in
                // On a shared loop the requests join the turn that is being taken.
                if eventLoop.inEventLoop {
                    consensus.value.received(requests)
                } else {
                    eventLoop.execute { consensus.value.received(requests) }
                }
            },
            logger: self.logger
        )
    }

    private func makeConsensus(
        _ recovery: Recovery,
        incarnation: UInt64,
        on eventLoop: any EventLoop
    ) async throws -> NIOLoopBound<ConsensusLoop> {
        let raft = try self.raftConfiguration(recovery)
        let logger = self.logger
        let log = recovery.log
        let store = recovery.store
        let configuration = self.replicaConfiguration(recovery, incarnation: incarnation)
        let time = self.time
        let core = RaftNode(configuration: raft, restored: log, now: time.clock.tick)
        return try await eventLoop.submit {
            let replica = Replica(
                configuration: configuration,
                raft: core,
                store: store,
                now: time.clock.tick
            )
            return NIOLoopBound(
                ConsensusLoop(
                    eventLoop: eventLoop,
                    replica: replica,
                    time: time,
                    logger: logger
                ),
                eventLoop: eventLoop
            )
        }.get()
    }

    /// A client loop, its doors and its mailbox.
    struct Client: Sendable {
        let loop: NIOLoopBound<ClientLoop>
        let doors: NIOLoopBound<MountedDoors>
        let port: ClientPort
    }

    private func makeClients(
        _ group: MultiThreadedEventLoopGroup,
        store: FlagStore,
        _ surroundings: ClientLoop.Surroundings
    ) async throws -> [Client] {
        var clients: [Client] = []
        for (index, eventLoop) in group.makeIterator().enumerated() {
            let client = try await eventLoop.submit {
                let loop = ClientLoop(
                    index: index,
                    eventLoop: eventLoop,
                    store: store,
                    surroundings: surroundings
                )
                return Client(
                    loop: NIOLoopBound(loop, eventLoop: eventLoop),
                    doors: NIOLoopBound(MountedDoors(on: loop), eventLoop: eventLoop),
                    port: loop.start()
                )
            }.get()
            clients.append(client)
        }
        return clients
    }

    private func linkMaker(
        _ consensus: ConsensusLoop,
        _ certificates: NodeCertificates
    ) -> (Member) -> PeerLink? {
        { [weak consensus] member in
            let configured = self.configuration.members.first { $0.id == member.id }
            let addresses = PeerAddresses(
                recorded: member.peerAddress,
                configured: configured?.peerAddress
            )
            guard let consensus, let addresses else { return nil }
            return PeerLink(
                route: PeerLink.Route(
                    peer: member.id,
                    addresses: addresses,
                    tls: certificates.peerClient,
                    policy: self.configuration.certificatePolicy(of: member.id),
                    settings: self.hello(self.peerLimits),
                    limits: self.peerLimits,
                    way: self.environment.route,
                    linkSwitch: self.environment.linkSwitch?(member.id.rawValue, member.region)
                ),
                consensus: consensus,
                logger: self.logger
            )
        }
    }
}
