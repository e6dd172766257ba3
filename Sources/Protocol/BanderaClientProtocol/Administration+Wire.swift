package import BanderaWire
internal import CServiceMessages
internal import Flags

extension StateHashRequest: WireMessage {
    package func build(in arena: Arena) -> BuiltMessage {
        BuiltMessage(
            arena.message(bandera__v1__state_hash_request__init) { message in
                switch self {
                case .hold: message.hold = 1
                case .digest(let revision): message.revision = revision.rawValue
                }
            }
        )
    }

    package static func decode(
        _ bytes: UnsafeRawBufferPointer,
        using arena: Arena
    ) throws(WireError) -> StateHashRequest {
        try arena.unpack(bytes, with: bandera__v1__state_hash_request__unpack) {
            (message) throws(WireError) -> StateHashRequest in
            message.pointee.hold != 0
                ? .hold : .digest(at: Revision(message.pointee.revision))
        }
    }
}
