package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
package import Service

extension RevocationsRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> RevocationsResponse {
        RevocationsResponse(
            revision: context.store.applied,
            revocations: context.store.cluster.revocations.map { RevokedCertificates($0) }
        )
    }
}
