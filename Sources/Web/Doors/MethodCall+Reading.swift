package import BanderaClientProtocol
package import BanderaWire

extension MethodCall {
    /// Decodes the request of a method, or throws the status for its caller.
    package init(reading body: [UInt8], of name: String) throws(Status) {
        guard let method = ClientMethod(rawValue: name) else {
            throw Status(code: .unimplemented, message: "this node has no method \(name)")
        }
        do throws(WireError) {
            try self.init(method, body)
        } catch {
            throw Status(code: .invalidArgument, message: "the request cannot be read: \(error)")
        }
    }
}
