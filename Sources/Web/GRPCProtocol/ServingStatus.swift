package import BanderaWire
internal import CGRPCMessages

/// An answer of gRPC's health service.
package enum ServingStatus: UInt32, Sendable {
    case serving = 1
    case notServing = 2
    case serviceUnknown = 3

    /// Whether a `HealthCheckRequest` names the node or one of its services.
    package static func isKnown(askedBy request: [UInt8]) throws(Status) -> Bool {
        let name = try unpacked(request, grpc__health__v1__health_check_request__unpack) {
            (message) throws(WireError) -> String in try message.service.string()
        }
        return name.isEmpty || Reflection.services.contains(name)
    }

    /// A `HealthCheckResponse`.
    package var response: [UInt8] {
        packed(grpc__health__v1__health_check_response__init) { message, _ in self.fill(&message) }
    }

    /// A `HealthListResponse` in which the node and all its services have this status.
    package var listResponse: [UInt8] {
        let names = [""] + Reflection.services
        return packed(grpc__health__v1__health_list_response__init) { message, arena in
            message.n_statuses = names.count
            message.statuses = arena.messages(
                names,
                grpc__health__v1__health_list_response__statuses_entry__init
            ) { name, entry in
                entry.key = arena.bytes(name)
                entry.value = arena.message(grpc__health__v1__health_check_response__init) {
                    self.fill(&$0)
                }
            }
        }
    }

    private func fill(_ message: inout Grpc__Health__V1__HealthCheckResponse) {
        message.status = Grpc__Health__V1__HealthCheckResponse__ServingStatus(self.rawValue)
    }
}
