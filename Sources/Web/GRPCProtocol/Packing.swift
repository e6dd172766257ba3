internal import BanderaWire
internal import CGRPCMessages

/// Builds a message in C form and packs it.
///
/// - Parameter initialize: its generated `…__init`.
func packed<Message>(
    _ initialize: (UnsafeMutablePointer<Message>?) -> Void,
    _ fill: (inout Message, Arena) -> Void
) -> [UInt8] {
    let arena = Arena()
    defer { withExtendedLifetime(arena) {} }
    let message = arena.message(initialize) { fill(&$0, arena) }
    let base = UnsafeRawPointer(message).assumingMemoryBound(to: ProtobufCMessage.self)
    return [UInt8](unsafeUninitializedCapacity: protobuf_c_message_get_packed_size(base)) {
        buffer,
        count in
        count = protobuf_c_message_pack(base, buffer.baseAddress)
    }
}

/// Unpacks a request, and converts it to Swift values.
///
/// - Parameter unpack: its generated `…__unpack`.
func unpacked<Message, Value>(
    _ bytes: [UInt8],
    _ unpack: (UnsafeMutablePointer<ProtobufCAllocator>?, Int, UnsafePointer<UInt8>?) ->
        UnsafeMutablePointer<Message>?,
    _ convert: (Message) throws(WireError) -> Value
) throws(Status) -> Value {
    do throws(WireError) {
        return try bytes.withUnsafeBufferPointer { (bytes) throws(WireError) -> Value in
            try Arena().unpack(UnsafeRawBufferPointer(bytes), with: unpack) {
                (message) throws(WireError) -> Value in try convert(message.pointee)
            }
        }
    } catch {
        throw Status(code: .invalidArgument, message: "the request cannot be read: \(error)")
    }
}
