internal import NIOCore

/// A connection, or a stream of HTTP/2, as its ``GatewayLoop`` sees it.
protocol Exchange: AnyObject {
    /// The place among those of the loop; negative if it has none.
    var slot: Int { get set }
    /// Gives up what is past its time.
    func tick(_ now: NIODeadline)
    /// The node stops: no more requests, and streams end.
    func drain()
    /// Ends what the grace period did not.
    func cut()
}

/// A connection whose responses can wait for a common flush.
protocol Flushable: AnyObject {
    func flush()
}
