/// Answers the requests of one event loop's HTTP clients.
package protocol GatewayService: AnyObject {
    /// Headers of every response; read once.
    var commonHeaders: [WebResponse.Field] { get }
    /// Takes the calls of gRPC; without it they are ordinary requests.
    var grpc: GRPCDoor? { get }

    /// A request has arrived whole.
    ///
    /// MUST be answered, at once or later, unless it is cancelled.
    func received(_ call: WebCall)
    /// The client has gone: nobody waits for the answer.
    func cancelled(_ call: WebCall)
    /// A client that reads a stream takes bytes again.
    func writable(_ call: WebCall)
    /// The node stops: streams must end.
    func stopping(_ call: WebCall)
    /// A response begins; `call` is `nil` if the request was refused before it was whole.
    func responds(status: Int, to call: WebCall?)
}

extension GatewayService {
    package var commonHeaders: [WebResponse.Field] { [] }
    package var grpc: GRPCDoor? { nil }
}
