/// A command that affects the whole cluster rather than an organization.
///
/// These commands share one case of `Command`, so adding one does not break exhaustive switches.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct ClusterCommand: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// From here on all nodes write and judge by this format level.
        ///
        /// `epoch` names the leader's process: the first epoch of the log begins here. It is 0 if an operator asked.
        case raiseFormat(to: UInt32, epoch: UInt64)
        /// By a node: channels, deliveries or incidents have changed.
        case notifications(NotificationChange)
        /// The replicated time becomes that of the command, also when it is earlier.
        case correctTime
        /// The cluster no longer accepts the certificates.
        case revokeCertificates(CertificateSelection, CertificateRevocationTerms)
        /// By a node: a person signs in to the panel, or out.
        case signIn(SignInChange)
    }

    package let kind: Kind

    package init(_ kind: Kind) { self.kind = kind }

    package static let correctTime = ClusterCommand(.correctTime)

    /// Has the cluster accept the certificates no longer.
    package static func revoke(
        _ certificates: CertificateSelection,
        _ terms: CertificateRevocationTerms = CertificateRevocationTerms()
    ) -> ClusterCommand {
        ClusterCommand(.revokeCertificates(certificates, terms))
    }

    var place: EnvironmentID? { nil }
    var organization: String { "" }
    var leastAction: AccessAction { .manageCluster }

    var summary: CommandSummary {
        guard case .revokeCertificates(let certificates, _) = self.kind else {
            return ("change", "cluster", "")
        }
        return ("revoke", "certificate", certificates.name)
    }

    /// Whether only nodes write it.
    package var isOwn: Bool {
        switch self.kind {
        case .raiseFormat, .notifications, .signIn: true
        case .correctTime, .revokeCertificates: false
        }
    }
}

/// Which certificates a revocation is about.
package enum CertificateSelection: Hashable, Sendable {
    /// One certificate, by its serial number in lower-case hexadecimal, two digits for each byte.
    case serial(String)
    /// All certificates of a holder that were issued before the revocation.
    ///
    /// The holder is called as in the history: `node/2`, `operator/ana`, `sdk/acme/production`.
    case holder(String)

    /// The serial number or the holder.
    package var name: String {
        switch self {
        case .serial(let serial): serial
        case .holder(let holder): holder
        }
    }

    /// Requires a serial number as certificates have them, or the name of a holder.
    package func validate() throws(FlagsError) {
        switch self {
        case .serial(let serial):
            let digits = Array(serial.utf8)
            let isPlain = digits.allSatisfy {
                (0x30...0x39).contains($0) || (0x61...0x66).contains($0)
            }
            guard isPlain, digits.count % 2 == 0,
                (2...FlagsLimits.serialDigitsMax).contains(digits.count)
            else {
                throw FlagsError(
                    .invalidName,
                    "\"\(serial.prefix(80))\" is not a serial number: write 2 to "
                        + "\(FlagsLimits.serialDigitsMax) digits of 0-9 and a-f, two for each byte"
                )
            }
        case .holder(let holder):
            let words = holder.split(separator: "/", omittingEmptySubsequences: false)
            let isComplete = words.allSatisfy { !$0.isEmpty }
            let isKnown =
                switch words.first {
                case "node", "relay", "operator": words.count == 2
                case "sdk": words.count == 3
                default: false
                }
            guard isKnown, isComplete, holder.utf8.count <= FlagsLimits.holderBytesMax else {
                throw FlagsError(
                    .invalidName,
                    "\"\(holder.prefix(80))\" is not the holder of a certificate: write node/ID, "
                        + "relay/NAME, operator/NAME or sdk/ORGANIZATION/ENVIRONMENT"
                )
            }
        }
    }
}

/// What a revocation says beside the certificates.
package struct CertificateRevocationTerms: Hashable, Sendable {
    /// When the last of the certificates expires; zero when who revokes them does not know.
    ///
    /// The node that takes the command then writes when its certificate authorities expire.
    package var expiresAt: Timestamp
    /// Whether the certificate by which the command is sent may be among them.
    package var mayBeOwn: Bool

    package init(expiresAt: Timestamp = Timestamp(milliseconds: 0), mayBeOwn: Bool = false) {
        self.expiresAt = expiresAt
        self.mayBeOwn = mayBeOwn
    }
}
