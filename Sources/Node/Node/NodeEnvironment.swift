package import BanderaTransport
internal import Flags
internal import Ledger
package import RaftStorage
package import WebClient

/// What a node reaches outside itself: clocks, threads, the disk, other nodes and the web.
///
/// A node that runs for real has the defaults. Tests move the time, and drills inject faults.
package struct NodeEnvironment: Sendable {
    /// What is about to be done to a file of the data folder.
    package enum DiskStep: Hashable, Sendable {
        case write
        case synchronize
    }

    /// How a disk refuses.
    package enum DiskFault: Error, Hashable, Sendable {
        /// There is no room.
        case full
        /// The disk failed: nothing that it holds is certain any more.
        case broken
    }

    /// Told of each step on a file before it is done, on the thread that does it: may take its time,
    /// which makes the disk slow, or refuse.
    package typealias Disk =
        @Sendable (_ step: DiskStep, _ path: String) throws(DiskFault) -> Void

    /// Where to connect in place of a peer's address: a relay, say; `nil` when there is no way.
    package typealias Route =
        @Sendable (_ peer: UInt64, _ address: SocketEndpoint) -> SocketEndpoint?

    /// The clocks of the machine.
    package var clock: NodeClock
    /// Its timers, threads and tasks.
    package var runtime: any NodeRuntime = SystemRuntime()
    /// Sends notifications and Prometheus queries.
    package var web: WebSenderFactory = { WebClient(authorityPath: $0, timeoutMilliseconds: $1) }
    /// Replaces the TLS connections to other nodes.
    package var peers: (any PeerNetwork)?
    /// Replaces the sockets from a relay to its upstreams.
    package var connector: Connector?
    /// Reads the memory of the process; `nil` if it is unknown.
    package var memory: @Sendable () -> MemoryUse? = { MemoryUse.ofProcess() }
    /// The sizes of the log's files.
    package var logLimits = RaftStorageLimits()
    /// Faults of the disk; `nil` for the disk as it is.
    package var disk: Disk?
    /// Ways to the other nodes.
    package var route: Route
    /// By what the connection to a peer can be cut or delayed; `nil` when none can.
    var linkSwitch: (@Sendable (_ peer: UInt64, _ region: String) -> LinkSwitch)?
    /// By what the process can be ended; `nil` when the node shares it with others.
    package var process: NodeProcess?
    /// The newest format level of the node; lower only where a test plays an earlier release.
    package var formatMax: UInt32 = FormatLevel.newest
    /// Requests that take this long are logged as slow.
    package var slowMilliseconds: UInt32 = 1_000

    package init(
        clock: NodeClock = .system,
        disk: Disk? = nil,
        route: @escaping Route = { $1 },
        process: NodeProcess? = nil
    ) {
        self.clock = clock
        self.disk = disk
        self.route = route
        self.process = process
    }
}

extension NodeEnvironment {
    /// The files of the log.
    var files: PosixFileSystem {
        guard let disk = self.disk else { return PosixFileSystem() }
        return PosixFileSystem { step, path throws(StorageError) in
            do throws(DiskFault) {
                try disk(step == .synchronize ? .synchronize : .write, path)
            } catch {
                throw StorageError(
                    code: error == .full ? .diskFull : .inputOutput,
                    message: "\(path): the environment says that the disk is \(error)"
                )
            }
        }
    }

    /// Has the record store ask too, before it is opened.
    func prepare(_ folder: LedgerFolder) throws(LedgerError) {
        guard let disk = self.disk else { return }
        try folder.watchDatabase { step throws(LedgerError) in
            do throws(DiskFault) {
                switch step {
                case .sync(let path), .syncFolder(let path): try disk(.synchronize, path)
                case .write(let path), .truncate(let path), .remove(let path),
                    .rename(let path, _):
                    try disk(.write, path)
                }
            } catch {
                throw LedgerError(
                    error == .full ? .diskFull : .diskFailed,
                    "the environment says that the disk is \(error)"
                )
            }
        }
    }
}
