internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import NIOCore

extension Upstream {
    /// Calls a method on the connection of the watch.
    func call<Request: MethodRequest>(
        _ request: Request,
        timeout: TimeAmount,
        completion: @escaping (Result<Request.Answer, Status>) -> Void
    ) {
        self.call(Request.method, request.encode(), timeout: timeout) { result in
            completion(
                result.flatMap { bytes in
                    Result { () throws(WireError) in try Request.Answer.decode(bytes) }
                        .mapError { Status(code: .internal, message: $0.message) }
                }
            )
        }
    }
}
