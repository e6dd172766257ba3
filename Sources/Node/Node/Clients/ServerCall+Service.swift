package import BanderaTLS
package import BanderaTransport
package import BanderaWire
internal import NIOCore
package import Service

/// Calls of the binary protocol.
extension ServerCall: ServiceCall {
    package var credentials: Credentials {
        Credentials(
            certificate: self.connection.identity,
            token: self.connection.settings.sessionToken
        )
    }

    package var certificate: PeerCertificate? { self.connection.certificate }

    package var answerBytesMax: Int {
        Int(self.connection.settings.frameBytesMax) - NodeLimits.answerOverheadBytesMax
    }

    package var millisecondsRemaining: Int64 { self.timeRemaining.nanoseconds / 1_000_000 }

    package var isWatching: Bool { !WatchConnections.watches(on: self.connection).isEmpty }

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
