internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import Flags
internal import Operations
internal import Service
internal import Synchronization

/// What the program says about the secrets that it was given: one line each on standard error.
enum SecretWarnings {

    /// Warns once that other users can read the profile from which a token comes.
    static func check(_ profile: Profile, at path: String) {
        guard profile.token != nil, SecretFile.isShared(path),
            !Invocation.current.hasWarnedOfExposure.exchange(true, ordering: .relaxed)
        else { return }
        StandardStreams.warn(
            "other users of this machine can read the token in \(path): run 'chmod 600 \(path)'"
        )
    }

    /// Warns that other users can read the key of the certificate.
    static func check(_ credentials: ClientConfiguration.Credentials?) {
        guard case .certificate(_, _, let key)? = credentials, SecretFile.isExposed(key) else {
            return
        }
        StandardStreams.warn("other users of this machine can read \(key): run 'chmod 600 \(key)'")
    }

    /// Tells people that their token or certificate expires soon.
    ///
    /// Only on a terminal: the program need not remember when it last said so, and the errors of scripts
    /// stay as they are.
    static func announceExpiry(in session: ClusterSession) async {
        guard StandardStreams.isErrorTerminal,
            let end = try? await session.client.whoAmI().expiresAt
        else { return }
        var kind = "certificate"
        if case .token? = session.settings.credentials { kind = "token" }
        guard let text = self.expiry(of: end, kind, now: SystemClock.now) else { return }
        StandardStreams.warn(text)
    }

    /// The warning; `nil` if there is still time.
    static func expiry(of end: Timestamp, _ kind: String, now: Timestamp) -> String? {
        guard end.milliseconds(since: now) <= ProgramLimits.expiryNotice else { return nil }
        let command = kind == "token" ? "token create" : "certificates issue"
        return
            "your \(kind) expires \(RemainingTime.text(until: end, now: now)), at \(end.rfc3339): "
            + "ask for a new one, or create it with 'bandera \(command)'"
    }
}
