internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Ledger
internal import Logging
internal import Measurement
internal import NIOCore
internal import NIOPosix
internal import PeerProtocol
internal import Raft
internal import RaftStorage
internal import Relaying
internal import Replica
internal import Service
internal import Subscribers

/// The steps from a configuration to a running node.
struct NodeStart {
    @Indirect var configuration: NodeConfiguration
    /// Whether an empty data folder may be made into that of a new cluster's node.
    let mayInitialize: Bool
    var environment: NodeEnvironment
    var time: NodeTime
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

    /// Recovers the data folder, and assembles a node that has not begun to work.
    func makeCore() async throws -> NodeCore {
        let certificates = try self.makeCertificates()
        let access = try self.makeAccessPolicy()
        ContainerLimits.current.log(
            clientThreads: self.configuration.clientThreads,
            to: self.logger
        )
        let recovery = try await self.recoverWithRoom()
        certificates.follow(recovery.store.cluster.revocations)
        let raft = try self.raftConfiguration(recovery)

        let incarnation = UInt64.random(in: 1...UInt64.max)
        let consensusGroup = self.environment.runtime.makeEventLoops(count: 1)
        let consensus = try await self.makeConsensus(
            raft,
            recovery,
            incarnation: incarnation,
            on: consensusGroup.next()
        )
        let network =
            self.environment.peers ?? TLSPeerNetwork(start: self, certificates: certificates)
        let threads = self.makeThreads(recovery, consensus, consensusGroup, network)
        let features = NodeFeatures(self, threads, certificates, network)
        let services = NodeServices(
            configuration: self.configuration,
            profile: NodeProfile(
                cluster: self.configuration.cluster,
                local: self.configuration.local,
                access: access,
                clientLevels: features.relays.levels,
                subscriberWarnings: features.subscribers.warnings,
                admission: features.admission,
                allowsDrills: self.drills != nil,
                timeZone: SystemTimeZones.named,
                logger: self.logger
            ),
            incarnation: incarnation,
            features: features,
            runtime: self.environment.runtime,
            time: self.time,
            certificates: certificates,
            ledger: threads.ledger,
            workers: threads.workers,
            metrics: self.metrics,
            requestLog: RequestLog(
                logger: self.logger,
                slowMilliseconds: Int64(self.environment.slowMilliseconds)
            ),
            streams: SDKStreams(
                node: self.configuration.node.rawValue,
                region: self.configuration.local.region
            ),
            ask: { requests in
                // On a shared loop the requests join the turn that is being taken.
                if consensus.eventLoop.inEventLoop {
                    consensus.value.received(requests)
                } else {
                    consensus.eventLoop.execute { consensus.value.received(requests) }
                }
            }
        )
        let doors = DoorServices(self.configuration, drills: self.drills)
        var clients: [NodeCore.Client] = []
        for (index, eventLoop) in threads.clientGroup.makeIterator().enumerated() {
            let client = eventLoop.submit { [store = recovery.store] in
                NodeCore.Client(
                    ClientLoop(
                        index: index,
                        eventLoop: eventLoop,
                        store: store,
                        services: services
                    ),
                    doors
                )
            }
            clients.append(try await client.get())
        }
        return NodeCore(services, threads, consensus, clients, network)
    }

    private func makeThreads(
        _ recovery: Recovery,
        _ consensus: NIOLoopBound<ConsensusLoop>,
        _ consensusGroup: any EventLoopGroup,
        _ network: any PeerNetwork
    ) -> NodeThreads {
        let runtime = self.environment.runtime
        let drills = self.drills
        let folder = recovery.folder
        drills?.logCompacted(through: recovery.storage.base.index)
        let log = LogThread(
            storage: recovery.storage,
            durations: self.metrics.logAppends,
            runtime: runtime
        ) {
            event in
            if case .compacted(let base) = event { drills?.logCompacted(through: base.index) }
            consensus.eventLoop.execute { consensus.value.received(event) }
        }
        let ledger = LedgerThread(
            ledger: recovery.ledger,
            folder: folder,
            applied: recovery.store.applied,
            durations: self.metrics.recordTransactions,
            runtime: runtime
        ) { event in
            if case .installed = event { drills?.countSnapshot() }
            consensus.eventLoop.execute { consensus.value.received(event) }
        }
        let current: @Sendable () -> Ledger = { ledger.ledger }
        let source = SnapshotSource(
            folder: folder,
            ledger: current,
            bytesPerSecond: self.configuration.snapshotBytesPerSecond,
            logger: self.logger,
            runtime: runtime
        ) { event in
            consensus.eventLoop.execute { consensus.value.received(event) }
        }
        let sink = SnapshotSink(
            folder: folder,
            partial: recovery.incoming,
            logger: self.logger,
            runtime: runtime
        ) { event in
            consensus.eventLoop.execute { consensus.value.received(event) }
        }
        let keeper = EventKeeper(
            self.configuration.events,
            in: self.configuration.data,
            on: runtime,
            logger: self.logger,
            now: { self.time.now },
            freeBytes: { DiskUseResponse.freeBytes(in: self.configuration.data) }
        )
        let loopCount = self.configuration.clientThreads
        return NodeThreads(
            consensusGroup: consensusGroup,
            clientGroup: loopCount == 0 ? consensusGroup : runtime.makeEventLoops(count: loopCount),
            log: log,
            ledger: ledger,
            workers: Workers(on: runtime),
            events: EventService(keeper: keeper, on: runtime) {
                await network.call($0, $1, at: $2)
            },
            applier: JobThread(on: runtime),
            marks: JobThread(on: runtime),
            source: source,
            sink: sink,
            backups: BackupCopier(
                self.configuration,
                folder: folder,
                ledger: ledger,
                runtime: runtime
            )
        )
    }

    private func makeConsensus(
        _ raft: RaftConfiguration,
        _ recovery: Recovery,
        incarnation: UInt64,
        on eventLoop: any EventLoop
    ) async throws -> NIOLoopBound<ConsensusLoop> {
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

}
