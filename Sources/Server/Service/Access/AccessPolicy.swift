internal import Advice
package import BanderaClientProtocol
internal import BanderaCrypto
package import BanderaTLS
package import BanderaWire
package import FlagStore
package import Flags

/// The one place that decides who may call what.
///
/// Denies by default.
package struct AccessPolicy: Sendable {
    private let cluster: String
    /// Of the configuration file, by lower-case hexadecimal SHA-256.
    package let tokens: [String: Caller]
    /// The fingerprints of the configured identity providers, by organization.
    package let providers: [String: String]
    /// Finds the person behind a session cookie; without it, no session is valid.
    package var sessions: (@Sendable (String, AccessPolicy, FlagStore, Timestamp) -> Caller?)?
    /// The same for the session of a command line, whose secret is a bearer token.
    package var terminals: (@Sendable (SignIn, AccessPolicy, FlagStore, Timestamp) -> Caller?)?

    /// A bearer token that is accepted in place of a certificate.
    package struct Token: Sendable, Equatable {
        /// Lower-case hexadecimal SHA-256 of the token: the token itself is nowhere on the node.
        package var sha256: String
        /// The identity it stands for, such as `spiffe://acme-flags/sdk/acme/production`.
        package var identity: String

        package init(sha256: String, identity: String) {
            self.sha256 = sha256
            self.identity = identity
        }
    }

    /// - Throws: when a token stands for a name that is malformed or of another cluster.
    package init(
        cluster: String,
        tokens: [Token],
        providers: [String: String] = [:]
    ) throws(TLSError) {
        self.providers = providers
        self.cluster = cluster
        var callers: [String: Caller] = [:]
        for token in tokens {
            do throws(TLSError) {
                let identity = try PeerIdentity(uri: token.identity)
                guard identity.cluster == cluster else {
                    throw TLSError(.identity, "it names the cluster \(identity.cluster)")
                }
                callers[token.sha256.lowercased()] = Caller(identity)
            } catch {
                throw TLSError(
                    .identity,
                    "the token identity \(token.identity) is refused: \(error.message)"
                )
            }
        }
        self.tokens = callers
    }

    /// Who is calling: the certificate's name, or else the bearer token's.
    ///
    /// - Parameters:
    ///   - store: where tokens and members are looked up.
    ///   - now: the cluster's time, by which tokens expire.
    ///   - keep: receives a caller that stays the same until `store` changes, or until its `expiresAt`.
    package func caller(
        with credentials: Credentials,
        in store: FlagStore,
        now: Timestamp,
        keep: (Caller) -> Void = { _ in }
    ) throws(Status) -> Caller {
        func kept(_ caller: Caller) -> Caller {
            keep(caller)
            return caller
        }
        if let certificate = credentials.certificate, certificate.cluster == self.cluster,
            !certificate.isRelay
        {
            return kept(Caller(certificate))
        }
        if let (text, purpose) = credentials.ticket {
            return try Ticket.open(text, for: purpose, in: store, now: now).caller(
                in: store,
                now: now
            )
        }
        if let session = credentials.session {
            guard let caller = self.sessions?(session, self, store, now) else {
                throw Status(code: .unauthenticated, message: .sessionEnded)
            }
            return caller
        }
        guard let sha256 = credentials.sha256 else {
            throw Status(
                code: .unauthenticated,
                message: "this call needs a client certificate or a bearer token"
            )
        }
        if let caller = self.tokens[sha256] { return kept(caller) }
        guard let stored = store.token(sha256: sha256) else {
            if let terminals, let signIn = store.signIn(sha256: SignIn.terminalPrefix + sha256) {
                guard let caller = terminals(signIn, self, store, now) else {
                    throw Status(code: .unauthenticated, message: .sessionEnded)
                }
                return caller
            }
            throw .refusedToken("is not known here")
        }
        guard let authority = store.authority(of: stored, now: now) else {
            throw .refusedToken("was revoked, has expired, or is of a member that has gone")
        }
        return kept(Caller(stored, authority))
    }

    /// Whether the caller relies on a bearer token that `store` lacks, which may be newer than it.
    package func lacksToken(of credentials: Credentials, in store: FlagStore) -> Bool {
        guard credentials.certificate?.isRelay != false, let sha256 = credentials.sha256 else {
            return false
        }
        return store.token(sha256: sha256) == nil && self.tokens[sha256] == nil
            && store.signIn(sha256: SignIn.terminalPrefix + sha256) == nil
    }

    /// Refuses unless `caller` may make `call`.
    ///
    /// The refusal reveals nothing about objects that the caller may not read.
    ///
    /// - Parameter store: where it is looked up who has the right; `nil` leaves that out.
    package func check(
        _ caller: Caller,
        makes call: MethodCall,
        in store: FlagStore? = nil
    ) throws(Status) {
        let question = call.question(own: caller.authority)
        guard
            caller.authority.permits(
                question.action,
                organization: question.organization,
                environment: question.environment
            )
        else {
            let needed = store?.permission(for: call, beyond: question, of: caller) ?? question
            let denial = caller.authority.denial(of: needed.action, in: needed.environment)
            let command: Command? = if case .write(let write) = call { write.command } else { nil }
            let advised = store?.advising(
                denial,
                on: needed,
                to: caller.authority,
                refusing: command
            )
            throw Status(
                code: .permissionDenied,
                message: .callerRefused(caller.actor, advised ?? denial),
                detail: ErrorDetail(reason: .permissionDenied)
            )
        }
    }
}

extension Credentials {
    /// The hash of the bearer token; `nil` without one.
    package var sha256: String? {
        self.tokenHash ?? (self.token.isEmpty ? nil : SHA256.hex(self.token))
    }
}

extension FlagStore {
    /// The higher permission that a refused write needs in this state, such as for an active flag.
    ///
    /// Without it, the advice would name a role that is refused too.
    ///
    /// - Returns: `nil` if `least` is enough, or if the caller may not read the environment.
    fileprivate func permission(
        for call: MethodCall,
        beyond least: AccessQuestion,
        of caller: Caller
    ) -> AccessQuestion? {
        let environment = EnvironmentID(
            organization: least.organization,
            environment: least.environment
        )
        guard case .write(let write) = call, [.prepare, .overrideBelow].contains(least.action),
            caller.authority.permits(.readFlags, in: environment)
        else { return nil }
        let stamp = CommandStamp(
            revision: Revision(self.applied.rawValue + 1),
            time: self.time,
            actor: caller.actor,
            authority: Authority(role: least.action.leastRole, organization: least.organization)
        )
        var trial = self
        guard case .refused(let refusal) = trial.apply(write.command, stamp: stamp).outcome,
            let needed = refusal.needed, !caller.authority.permits(needed.action, in: environment)
        else { return nil }
        return needed
    }
}

extension Status {
    fileprivate static func refusedToken(_ why: String) -> Status {
        Status(
            code: .unauthenticated,
            message: "the bearer token \(why); ask an administrator for another",
            detail: ErrorDetail(reason: .tokenRefused)
        )
    }
}
