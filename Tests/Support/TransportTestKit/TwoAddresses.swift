package import NIOCore
internal import NIOPosix

/// A host name with two addresses: the answer to every lookup.
package struct TwoAddresses: Resolver, Sendable {
    private let first: SocketAddress
    private let second: SocketAddress
    private let eventLoop: any EventLoop

    /// Has `first` dialled before `second`.
    package init(_ first: SocketAddress, _ second: SocketAddress) {
        self.first = first
        self.second = second
        self.eventLoop = MultiThreadedEventLoopGroup.singleton.any()
    }

    package func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        self.eventLoop.makeSucceededFuture([self.first, self.second])
    }

    package func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        self.eventLoop.makeSucceededFuture([])
    }

    package func cancelQueries() {}
}
