package import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaUsage
internal import BanderaWire
package import FlagStore
package import Flags
package import Service

/// What a relay is told of the credentials for an environment.
///
/// It learns no token's hash, with which it could forge tickets, and no context key, until a client shows that token.
package struct RelayGrants: Sendable {
    private let environment: Environment
    private let tokens: [AccessToken]
    private let revocations: [CertificateRevocation]
    private let watchesMax: UInt32
    private let cluster: String

    /// `nil` if there is no such environment.
    package init?(for id: EnvironmentID, in store: FlagStore, _ policy: AccessPolicy) {
        guard let environment = store.environment(id) else { return nil }
        self.environment = environment
        self.watchesMax = store.quotas(of: id.organization)?.watches ?? 0
        self.cluster = store.clusterMark
        let configured = policy.tokens.sorted { $0.key < $1.key }.map { sha256, caller in
            AccessToken(
                id: "configured-\(SHA256.hex(Array(sha256.utf8)).prefix(12))",
                organization: caller.authority.organization,
                environment: caller.authority.environment,
                role: caller.authority.role,
                sha256: sha256
            )
        }
        self.tokens = (store.tokens(of: id.organization) + configured).filter {
            !$0.role.isHuman && $0.revokedAt == nil && $0.organization == id.organization
                && ["", id.environment].contains($0.environment)
        }
        self.revocations = store.cluster.revocations.filter {
            guard case .holder(let holder) = $0.certificates else { return true }
            return holder == "sdk/\(id)" || holder.hasPrefix("relay/")
        }
    }

    /// Changes when `access` does; never 0.
    package var tag: UInt64 {
        var tag = HyperLogLog.hash(self.environment.document.json)
        tag = HyperLogLog.hash(self.cluster, seed: tag &+ UInt64(self.watchesMax))
        for token in self.tokens {
            tag = HyperLogLog.hash(token.sha256, seed: tag &+ token.revision.rawValue)
        }
        for revocation in self.revocations {
            tag = HyperLogLog.hash("revoked", seed: tag &+ revocation.revision.rawValue)
        }
        return tag | 1
    }

    package var access: RelayAccess {
        RelayAccess(
            environment: self.environment,
            tokens: self.tokens.compactMap(SealedToken.init),
            revocations: self.revocations.map { revocation in
                var told = RevokedCertificates(revocation)
                told.revokedBy = ""
                return told
            },
            watchesMax: self.watchesMax,
            cluster: self.cluster
        )
    }
}

extension SealedToken {
    fileprivate init?(_ token: AccessToken) {
        var token = token
        // A relay knows no people. Removing a member revokes their tokens.
        token.member = ""
        token.createdBy = ""
        guard
            let sealed = try? SealedText.seal(
                UnsealedToken(token: token).encode(),
                with: token.sha256
            )
        else {
            return nil
        }
        self.init(digest: Self.digest(of: token.sha256), sealed: sealed)
    }

    /// The digest under which the token with this hash is listed.
    package static func digest(of sha256: String) -> String { SHA256.hex(Array(sha256.utf8)) }

    /// The token; `nil` unless `sha256` is its hash.
    package func open(with sha256: String) -> AccessToken? {
        SealedText.open(self.sealed, with: sha256).flatMap { try? UnsealedToken.decode($0).token }
    }
}
