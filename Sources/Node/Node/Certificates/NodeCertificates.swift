package import BanderaTLS
package import FlagStore
package import Flags
package import Logging
internal import NIOPosix
internal import Raft
internal import Synchronization

/// The certificates that a node goes by: its own, which follow their files, and those that the cluster
/// has revoked.
package final class NodeCertificates: Sendable {
    private struct State {
        var notices = ExpiryNotices()
        var webNotices = ExpiryNotices()
        var authorityNotices = ExpiryNotices()
        /// Why the changed files could not be used, since they last could.
        var troubles = KnownCauses()
        var isExposureReported = false
        /// The serial number of the own certificate of which it was said that it is revoked.
        var reportedRevocation: String?
        var revocations = RevocationTable([])
    }

    /// The contexts for the three kinds of connection.
    let peerServer: RenewableTLSContext
    let peerClient: RenewableTLSContext
    package let clientServer: RenewableTLSContext
    /// For HTTP clients; `nil` when they are served without TLS, or not at all.
    package let webServer: RenewableTLSContext?
    private let judge: CertificateJudge
    private let paths: NodeConfiguration.Credentials
    private let time: NodeTime
    private let logger: Logger
    private let state = Mutex(State())
    /// Held while files are read, so that an older version never replaces a newer one.
    private let reading = Mutex(())

    /// Reads and checks the files that the configuration names.
    convenience init(
        _ configuration: NodeConfiguration,
        time: NodeTime,
        logger: Logger
    ) throws(TLSError) {
        try self.init(
            configuration.credentials,
            naming: configuration.certificatePolicy(of: configuration.node),
            of: configuration.cluster,
            web: configuration.web,
            time: time,
            logger: logger
        )
    }

    /// Reads and checks the files of a node or a relay, whom `own` must accept.
    package init(
        _ paths: NodeConfiguration.Credentials,
        naming own: PeerPolicy,
        of cluster: String,
        web: NodeConfiguration.Web?,
        time: NodeTime,
        logger: Logger
    ) throws(TLSError) {
        let judge = CertificateJudge { time.now.milliseconds / 1_000 }
        func make(
            _ role: TLSConfiguration.Role,
            alpn: String,
            _ verification: TLSConfiguration.ClientVerification,
            _ peers: PeerPolicy
        ) throws(TLSError) -> RenewableTLSContext {
            var tls = TLSConfiguration(
                role: role,
                alpn: alpn,
                certificate: .file(paths.certificate),
                key: .file(paths.key),
                authority: .file(paths.authority),
                clientVerification: verification,
                peers: peers
            )
            tls.own = own
            tls.judge = judge
            return try RenewableTLSContext(tls)
        }
        let nodes = PeerPolicy.anyNode(cluster: cluster)
        self.peerServer = try make(.server, alpn: NodeLimits.peerProtocol, .required, nodes)
        self.peerClient = try make(.client, alpn: NodeLimits.peerProtocol, .none, nodes)
        self.clientServer = try make(
            .server,
            alpn: NodeLimits.clientProtocol,
            .optional,
            .member(cluster: cluster)
        )
        self.webServer = try web?.certificate.map {
            certificate throws(TLSError) in
            try RenewableTLSContext(
                TLSConfiguration.publicServer(
                    certificate: .file(certificate.path),
                    key: .file(certificate.key),
                    protocols: NodeLimits.webProtocols
                ).acceptingMembers(of: cluster, authority: .file(paths.authority), judge: judge)
            )
        }
        self.judge = judge
        self.paths = paths
        self.time = time
        self.logger = logger
        if let certificate = self.peerServer.current.certificate {
            logger.notice("certificate read", metadata: Self.metadata(certificate))
        }
        self.look()
    }

    /// The validity of the certificates in use, in Unix time; that of the authorities starts at 0.
    var validities: [(name: String, start: Int64, end: Int64)] {
        let tls = self.clientServer.current
        let own = [("node", tls.certificate), ("web", self.webServer?.current.certificate)]
            .compactMap { name, certificate in
                certificate.map {
                    (
                        name: name, start: $0.validity.notBeforeSeconds,
                        end: $0.validity.notAfterSeconds
                    )
                }
            }
        return own + [("ca", 0, tls.authorities.expiresAt)]
    }

    /// When the first of the own certificates expires.
    package var expiresAt: Timestamp? {
        let ends = self.validities.filter { $0.name != "ca" }.map(\.end)
        return ends.min().map { Timestamp(milliseconds: $0 * 1_000) }
    }

    /// When the last of the trusted authorities expires.
    var authorityExpiresAt: Timestamp {
        Timestamp(milliseconds: self.clientServer.current.authorities.expiresAt * 1_000)
    }

    // MARK: The own certificate

    /// Looks after the files on a thread where nobody waits.
    package func lookSoon() {
        NIOThreadPool.singleton.submit { state in
            if case .active = state { self.reading.withLock { _ in self.look() } }
        }
    }

    /// Reads all files again, and logs the result even if it was logged before.
    func reload() {
        NIOThreadPool.singleton.submit { state in
            guard case .active = state else { return }
            self.reading.withLock { _ in
                self.state.withLock { $0.troubles.clear() }
                for source in [self.peerServer, self.peerClient, self.clientServer, self.webServer]
                {
                    source?.invalidate()
                }
                self.look(isReload: true)
            }
        }
    }

    /// Takes over files that were renewed, and says what the operator should know of them.
    private func look(isReload: Bool = false) {
        var isUsable = true
        var renewed: TLSContext?
        let revocations = self.state.withLock { $0.revocations }
        func check(_ certificate: CertificateDescription?) throws(TLSError) {
            try revocations.check(certificate)
            try certificate?.rejectIfExpired(self.paths.certificate, now: self.time.now)
        }
        for source in [self.peerServer, self.peerClient, self.clientServer] {
            switch source.refresh(check: check) {
            case .unchanged: break
            case .renewed(let context): renewed = context
            case .failed(let error):
                isUsable = false
                guard self.state.withLock({ $0.troubles.isNews("\(error)") }) else { continue }
                self.logger.error(
                    "the changed certificate files cannot be used: the node keeps the old certificate",
                    metadata: ["error": "\(error)"]
                )
            }
        }
        if self.lookAfterWeb(), isUsable { self.state.withLock { $0.troubles.clear() } }
        if isUsable, let certificate = renewed?.certificate {
            self.judge(by: revocations)
            self.logger.notice(
                isReload ? "certificate reloaded" : "certificate renewed: new connections use it",
                metadata: Self.metadata(certificate)
            )
        }
        self.warnOfExpiry()
        self.warnOfOtherExpiries()
        self.warnOfExposure()
    }

    /// Takes over a renewed certificate for HTTPS; returns whether its files can be used.
    private func lookAfterWeb() -> Bool {
        let previous = self.webServer?.current.certificate
        let renewal = self.webServer?.refresh { certificate throws(TLSError) in
            try certificate?.rejectIfExpired("for HTTPS", now: self.time.now)
        }
        switch renewal {
        case nil, .unchanged: return true
        case .renewed(let context):
            guard context.certificate != previous else { return true }
            self.logger.notice(
                "certificate for HTTPS renewed: new connections use it",
                metadata: context.certificate.map(Self.metadata) ?? [:]
            )
            return true
        case .failed(let error):
            if self.state.withLock({ $0.troubles.isNews("\(error)") }) {
                self.logger.error(
                    "the changed certificate for HTTPS cannot be used: the node keeps the old one",
                    metadata: ["error": "\(error)"]
                )
            }
            return false
        }
    }

    private func warnOfExpiry() {
        guard let certificate = self.peerServer.current.certificate else { return }
        let now = self.time.now.milliseconds / 1_000
        let isDue = self.state.withLock { state in
            state.notices.isDue(
                start: certificate.validity.notBeforeSeconds,
                end: certificate.validity.notAfterSeconds,
                now: now
            )
        }
        guard isDue else { return }
        let isOver = now > certificate.validity.notAfterSeconds
        self.logger.log(
            level: isOver ? .error : .warning,
            isOver
                ? "the certificate of this node has expired: replace its files"
                : "the certificate of this node expires soon: replace its files",
            metadata: Self.metadata(certificate)
        )
    }

    private func warnOfOtherExpiries() {
        let now = self.time.now.milliseconds / 1_000
        let end = self.authorityExpiresAt
        if self.state.withLock({
            $0.authorityNotices.isDue(start: 0, end: end.milliseconds / 1_000, now: now)
        }) {
            self.logger.warning(
                "the certificate authority needs replacement",
                metadata: ["valid_until": "\(end.rfc3339)"]
            )
        }
        guard let web = self.webServer?.current.certificate else { return }
        let first = web.validity.notBeforeSeconds
        let last = web.validity.notAfterSeconds
        if self.state.withLock({ $0.webNotices.isDue(start: first, end: last, now: now) }) {
            self.logger.warning(
                "the certificate for HTTPS needs renewal",
                metadata: Self.metadata(web)
            )
        }
    }

    private func warnOfExposure() {
        let isExposed = SecretFile.isExposed(self.paths.key)
        let isNews = self.state.withLock { state in
            defer { state.isExposureReported = isExposed }
            return isExposed && !state.isExposureReported
        }
        guard isNews else { return }
        self.logger.warning(
            "other users of this machine can read the private key of this node",
            metadata: ["key": "\(self.paths.key)", "next": "chmod 600 \(self.paths.key)"]
        )
    }

    // MARK: Revocations

    /// Goes by these revocations from now on.
    package func follow(_ revocations: [CertificateRevocation]) {
        let table = RevocationTable(revocations)
        self.state.withLock { $0.revocations = table }
        self.judge(by: table)
        if table.isRevoked(self.peerServer.current.certificate) { self.reportRevocation() }
    }

    /// Has all connections go by the revocations, and by the authorities that are trusted now.
    private func judge(by table: RevocationTable) {
        let authorities = self.clientServer.current.authorities
        self.judge.follow { certificate in
            let revocation = table.revocation(
                ofSerial: certificate.serial.description,
                holder: certificate.identity.path,
                issuedAtSeconds: certificate.issuedAt
            )
            if revocation != nil { return .revoked }
            return authorities.vouch(for: certificate) ? nil : .untrusted
        }
    }

    /// Says once that the other nodes no longer accept the own certificate.
    func reportRevocation() {
        guard let certificate = self.peerServer.current.certificate else { return }
        let isNews = self.state.withLock { state in
            defer { state.reportedRevocation = certificate.serial }
            return state.reportedRevocation != certificate.serial
        }
        guard isNews else { return }
        self.logger.error(
            """
            the certificate of this node was revoked, and the other nodes do not accept it: issue a \
            new one with 'bandera certificates issue' and replace the files
            """,
            metadata: Self.metadata(certificate)
        )
    }

    private static func metadata(_ certificate: CertificateDescription) -> Logger.Metadata {
        let end = Timestamp(milliseconds: certificate.validity.notAfterSeconds * 1_000)
        return ["serial": "\(certificate.serial)", "valid_until": "\(end.rfc3339)"]
    }
}

extension RevocationTable {
    /// Whether the certificate of this node is revoked.
    fileprivate func isRevoked(_ own: CertificateDescription?) -> Bool {
        guard let own, let identity = own.identity else { return false }
        let revocation = self.revocation(
            ofSerial: own.serial,
            holder: identity.path,
            issuedAtSeconds: own.issuedAt
        )
        return revocation != nil
    }

    /// Refuses a revoked certificate in the place of the one that is used.
    fileprivate func check(_ renewed: CertificateDescription?) throws(TLSError) {
        guard self.isRevoked(renewed) else { return }
        throw TLSError(
            .revoked,
            "the certificate in the files was revoked; issue a new one with 'bandera certificates issue'"
        )
    }
}
