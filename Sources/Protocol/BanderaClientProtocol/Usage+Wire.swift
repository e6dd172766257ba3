package import BanderaWire
internal import CServiceMessages
internal import Flags

extension UsageQueryResponse: WireMessage {
    package func build(in arena: Arena) -> BuiltMessage {
        BuiltMessage(
            arena.message(bandera__v1__usage_query_response__init) { message in
                message.revision = self.revision.rawValue
                message.table = arena.usage(self.rows)
                message.is_cut = self.isCut ? 1 : 0
                message.may_be_in_others = self.mayBeInOthers ? 1 : 0
                message.has_expired = self.hasExpired ? 1 : 0
            }
        )
    }

    package static func decode(
        _ bytes: UnsafeRawBufferPointer,
        using arena: Arena
    ) throws(WireError) -> UsageQueryResponse {
        try arena.unpack(bytes, with: bandera__v1__usage_query_response__unpack) {
            (pointer) throws(WireError) -> UsageQueryResponse in
            let raw = pointer.pointee
            var response = UsageQueryResponse(
                revision: Revision(raw.revision),
                rows: try readUsage(raw.table).rows,
                isCut: raw.is_cut != 0
            )
            response.mayBeInOthers = raw.may_be_in_others != 0
            response.hasExpired = raw.has_expired != 0
            return response
        }
    }
}
