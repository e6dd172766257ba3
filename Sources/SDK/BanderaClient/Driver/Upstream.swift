package import BanderaSDKProtocol
internal import BanderaTransport
package import BanderaWire
package import Flags
package import NIOCore

/// Receives a watch in place of an application, on the event loop of its ``Upstream``.
package protocol WatchTap: AnyObject {
    /// The client protocol has another type of that name.
    typealias Currency = Freshness

    /// Whether the watch may move to a relay that it was not configured with.
    var discoversRelays: Bool { get }

    /// A watch was opened, on another connection than before.
    func watchOpened()
    /// The watch or the file has brought something; `ruleset` has it already.
    ///
    /// - Parameter isCoalesced: whether changes were left out, because later ones replace them.
    func received(
        _ outcome: WatchReceiver.Outcome,
        _ ruleset: Ruleset,
        epoch: UInt64,
        isCoalesced: Bool
    )
    /// The flags are this fresh now.
    func published(_ freshness: Freshness)
    /// The node has told the topology.
    func learned(_ topology: TopologyResponse)
    /// The node has ended the watch.
    func watchEnded(_ status: Status)
}

/// The watch of a relay, which finds nodes, fails over and keeps its file as that of an application does.
///
/// MUST only be used on its event loop.
package final class Upstream {
    private let driver: ClientDriver

    /// Reads the certificates; a certificate is shown together with the token of `tokenSource`.
    package init(
        _ configuration: ClientConfiguration,
        on eventLoop: any EventLoop
    ) throws(BanderaError) {
        let configuration = try configuration.validated()
        let reporter = ClientReporter(configuration, FlagEventBroadcast())
        self.driver = ClientDriver(
            configuration: configuration,
            dialer: try configuration.dialer { reporter.tell(.failed($0)) },
            outputs: ClientDriver.Outputs(
                published: PublishedRuleset(),
                reporter: reporter,
                waiters: WaitList(eventLoop: eventLoop),
                recorder: nil
            ),
            on: eventLoop
        )
    }

    /// Reads the file and connects.
    package func start(for tap: any WatchTap) {
        self.driver.tap = tap
        self.driver.begin()
    }

    /// Completes when the file is up to date.
    package func stop() -> EventLoopFuture<Void> { self.driver.stop() }

    /// Deletes the file of the flags; the next change writes it again.
    package func removeFile() { self.driver.removeFile() }

    /// Writes the file of the flags soon, even if they have not changed.
    package func saveFile() { self.driver.saveSoon() }

    /// Whether a watch is open.
    package var isConnected: Bool { self.driver.watch != nil }

    /// Makes a call on the connection of the watch; fails at once without one.
    package func call(
        _ method: ClientMethod,
        _ body: [UInt8],
        timeout: TimeAmount,
        completion: @escaping (Result<[UInt8], Status>) -> Void
    ) {
        guard let connection = self.driver.watch?.connection else {
            let message = "this relay cannot reach the cluster; try again, or ask a node"
            let detail = ErrorDetail(reason: .noUpstream, retryAfterMilliseconds: 1_000)
            return completion(
                .failure(Status(code: .unavailable, message: message, detail: detail))
            )
        }
        connection.unary(method.rawValue, body: body, timeout: timeout) { completion($0) }
    }

    /// Sends an acknowledgement; `false` if the watch cannot take it now.
    package func acknowledge(_ progress: WatchAcknowledgement) -> Bool {
        self.driver.watch?.call?.send(progress.encode()) ?? false
    }

    /// Moves the watch to a connection with the source's token, if that has changed and the node accepts it.
    package func followToken() { self.driver.followToken() }

    /// Runs `body` unless the source has another token by now than the last watch has shown.
    package func unlessTokenHasChanged(_ body: @escaping () -> Void) {
        self.driver.compareToken { hasChanged in if !hasChanged { body() } }
    }

    /// Gives up the connection, and looks for another.
    package func reconnect(after milliseconds: Int64) {
        guard let watch = self.driver.watch else { return }
        self.driver.closed(watch.address, watch.connection, retryAfter: milliseconds)
    }
}

@available(*, unavailable)
extension Upstream: Sendable {}
