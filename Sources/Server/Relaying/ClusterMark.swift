package import BanderaClientProtocol
internal import BanderaCrypto
package import BanderaWire
package import FlagStore

extension FlagStore {
    /// Tells this cluster from another with the same name and certificates, without revealing its ID.
    var clusterMark: String { String(SHA256.hex(Array("\(self.cluster.id)".utf8)).prefix(16)) }
}

extension Status {
    private static let clusterKey = "cluster"

    /// The refusal with the cluster that makes it.
    package func marked(by store: FlagStore) -> Status {
        var status = self
        status.detail?.metadata.append(
            MetadataField(key: Self.clusterKey, value: store.clusterMark)
        )
        return status
    }

    /// Whether another cluster refuses than the one that has granted `access`, such as an empty one before a restore.
    package func isForeign(to access: RelayAccess) -> Bool {
        !access.cluster.isEmpty
            && (self.detail?.metadata ?? []).contains {
                $0.key == Self.clusterKey && $0.value != access.cluster
            }
    }
}
