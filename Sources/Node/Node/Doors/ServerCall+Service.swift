package import BanderaClientProtocol
package import BanderaTLS
package import BanderaTransport
package import BanderaWire
package import Doors
internal import NIOCore
package import Service

/// Calls of the binary protocol.
extension ServerCall: ServiceCall {
    package var credentials: Credentials {
        Credentials(
            certificate: self.connection.identity,
            token: self.connection.settings.sessionToken,
            tokenHash: self.knownCaller?.tokenHash
        )
    }

    package var knownCaller: KnownCaller? { self.connection.client.caller }

    package var certificate: PeerCertificate? { self.connection.certificate }

    package var answerBytesMax: Int {
        Int(self.connection.settings.frameBytesMax) - NodeLimits.answerOverheadBytesMax
    }

    package var millisecondsRemaining: Int64 { self.timeRemaining.nanoseconds / 1_000_000 }

    package var isWatching: Bool { !self.connection.watches.isEmpty }

    package var packer: any AnswerPacker { MessagePacker() }

    /// Ends the call with its answer, or says that the answer is larger than the caller takes.
    package func answer(_ packed: PackedAnswer) {
        let max = self.answerBytesMax
        guard packed.body.count <= max else {
            self.end(
                Status(
                    code: .resourceExhausted,
                    message: "the answer has \(packed.body.count) bytes, but the caller takes "
                        + "\(max); ask for less, or take larger frames"
                )
            )
            return
        }
        self.end(.ok, body: packed.body)
    }

    package func answer(evaluation body: [UInt8]) { self.end(.ok, body: body) }

    package func refuse(_ status: Status) { self.end(status) }
}

extension ServerCall: WatchClient {
    package var call: any ServiceCall { self }
    package var acknowledges: Bool { true }
    package var identity: SubscriberIdentity {
        SubscriberIdentity(
            host: self.connection.remoteAddress?.ipAddress ?? "",
            region: self.connection.settings.region
        )
    }

    package func watchOpened() { self.connection.client.watches.append(self) }

    package func watchEnded() { self.connection.client.watches.removeAll { $0 === self } }

    package func prepare() throws(Status) {
        let frameBytesMax = self.connection.settings.frameBytesMax
        guard frameBytesMax >= NodeLimits.watchFrameBytesMin else {
            throw Status(
                code: .failedPrecondition,
                message: "this client takes frames of \(frameBytesMax) bytes, but a watch needs "
                    + "\(NodeLimits.watchFrameBytesMin); raise frame_bytes_max in its settings"
            )
        }
    }

    package func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool {
        guard self.connection.isWritable else { return false }
        let gzip = self.connection.settings.acceptsGzip
        return self.sendPreparedFrame(frame.frame(isForPeople: isForPeople, acceptsGzip: gzip))
    }
}

/// The caller and the watches of one connection, kept in its `userState`.
private final class ConnectedClient {
    let caller: KnownCaller
    var watches: [ServerCall] = []

    init(token: [UInt8]) { self.caller = KnownCaller(token: token) }
}

extension ServerConnection {
    /// The calls that are open watches.
    var watches: [ServerCall] { (self.userState as? ConnectedClient)?.watches ?? [] }

    /// Only for a connection with a call, whose settings have arrived.
    fileprivate var client: ConnectedClient {
        if let client = self.userState as? ConnectedClient { return client }
        let client = ConnectedClient(token: self.settings.sessionToken)
        self.userState = client
        return client
    }
}
