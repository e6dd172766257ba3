package import BanderaClient
package import BanderaClientProtocol
package import BanderaWire
package import NIOCore
package import NIOPosix

/// What an ``AdministrationClient`` needs to know.
package struct AdministrationConfiguration: Sendable {
    /// How the node for a call is chosen.
    package enum NodeChoice: Sendable {
        /// Only the endpoints, in their order.
        case asGiven
        /// Also the nodes of the region, which come first. A stale answer is the last resort.
        case byRegion
        /// Like `byRegion`; outside of the region, whichever known node connects first.
        case nearest
    }

    /// Nodes to ask, best first.
    package var endpoints: [Endpoint]
    /// Nodes of this region are asked first, where the endpoints tell their region.
    package var region: String
    /// How the client proves who it is.
    package var credentials: ClientConfiguration.Credentials
    /// The cluster's name.
    ///
    /// Empty accepts whichever the certificate authority vouches for.
    package var cluster: String
    /// How long one call may take, all its attempts included.
    package var timeout: Duration
    /// Where connections live; the process's shared loops unless said otherwise.
    package var group: any EventLoopGroup
    /// Looks up the hosts of `endpoints`; `nil` asks the system.
    package var resolver: (any Resolver & Sendable)?
    /// Told of what goes wrong beside calls: files of certificates that have changed and cannot be used.
    package var report: @Sendable (BanderaError) -> Void = { _ in }
    package var choice = NodeChoice.asGiven
    /// The nodes as an earlier client found them, with the one that it used as `answeredBy`.
    package var topology: TopologyResponse?
    /// Takes over the session of an earlier client, which saves the commit that opens one.
    package var takeSession: @Sendable () -> WriteSessions.Lease? = { nil }
    /// When all calls must be over, whatever their own timeout; asked at the start of each.
    package var deadline: @Sendable () -> Moment? = { nil }
    /// Told of each answer of a node that is cut off from the cluster or behind it, with its name.
    package var reportStale: (@Sendable (String) -> Void)?
    /// Told what a call found when it has tried every node and goes on waiting for a leader.
    package var reportWaiting: @Sendable (String) -> Void = { _ in }

    /// Takes the place of connections, for a node in this process; calls are not repeated, and watches are not supported.
    package var localNode: (@Sendable (ClientMethod, [UInt8]) async -> End)?

    /// A configuration on the process's shared event loops.
    package init(
        endpoints: [Endpoint],
        region: String = "",
        credentials: ClientConfiguration.Credentials,
        cluster: String = "",
        timeout: Duration = .seconds(5),
        group: any EventLoopGroup = MultiThreadedEventLoopGroup.singleton
    ) {
        self.endpoints = endpoints
        self.region = region
        self.credentials = credentials
        self.cluster = cluster
        self.timeout = timeout
        self.group = group
    }
}
