package import BanderaClientProtocol
package import BanderaWire
internal import CGRPCMessages

/// A message of the client on a watch with acknowledgements.
package enum WatchStep: Equatable {
    case start(WatchRequest)
    case acknowledgement(WatchAcknowledgement)

    package init(_ bytes: [UInt8]) throws(Status) {
        self = try unpacked(bytes, bandera__v1__watch_step__unpack) {
            (message) throws(WireError) -> WatchStep in
            switch message.step_case {
            case BANDERA__V1__WATCH_STEP__STEP_START:
                return .start(try WatchRequest.decode(message.start.array()))
            case BANDERA__V1__WATCH_STEP__STEP_ACKNOWLEDGEMENT:
                return .acknowledgement(
                    try WatchAcknowledgement.decode(message.acknowledgement.array())
                )
            default: throw WireError(code: .missing, message: "start or acknowledgement is missing")
            }
        }
    }
}
