internal import BanderaValues

/// The headers by which a response says who gave it.
package enum NodeHeaders {
    /// Marks the response of a node that is cut off from the cluster or behind it.
    static let stale: WebResponse.Field = ("bandera-stale", "true")
    /// Asks to keep an idle connection for a failover; in the response, for how many seconds.
    static let standby = "bandera-standby"
    /// The names that pages of other origins may read.
    static let names = "bandera-node, bandera-region, bandera-stale"

    /// The headers of every response of a node.
    package static func identity(node: UInt64, region: String) -> [WebResponse.Field] {
        [("bandera-node", String(node)), ("bandera-region", WebAddress.encode(region))]
    }
}
