internal import Accounts
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Logging
internal import Measurement
internal import NIOCore
internal import OpenID
internal import Panel
internal import Service

/// The requirements of `SignInBackend`.
extension PanelBridge {
    var settings: SignInSettings { self.shared.signIn }

    func catchUp() async throws(Status) { try await self.inTime { try await self.node.catchUp() } }

    var guesses: GuessLimit { self.accounts.guesses }

    func clientAddress() async -> String { await self.onLoop { $1.clientAddress } }

    func key(from password: Password, salt: String) async throws(Status) -> String {
        try await self.accounts.key(from: password, salt: salt, on: self.node)
    }

    func commit(_ change: ResourceChange, as caller: Caller?) async throws(Status) {
        try await self.inTime { try await self.accounts.commit(change, as: caller, on: self.node) }
    }

    func commit(_ change: SignInChange) async throws(Status) -> Revision {
        try await self.inTime { try await self.accounts.commit(change, on: self.node) }
    }

    func countDenied(_ actor: String, in organization: String) {
        self.services.usage.denied(
            CallCount(actor: actor, organization: organization, method: "panel/sign-in", count: 1)
        )
    }

    func log(_ error: OpenIDError, of organization: String) {
        self.services.logger.warning(
            "single sign-on failed",
            metadata: ["organization": "\(organization)", "reason": "\(error.message)"]
        )
    }

    private var accounts: AccountsFeature { self.services.features.accounts }

    /// Gives work that needs the leader the deadline of a call.
    ///
    /// It goes on if the browser leaves: the end of a session, for example, must not be lost.
    private func inTime<Found: Sendable>(
        _ work: @escaping @Sendable () async throws -> Found
    ) async throws(Status) -> Found {
        try await self.runtime.shielded {
            try await self.runtime.within(
                Duration(GatewayLimits.taskCallTimeout),
                otherwise: TaskCall.timedOut,
                work
            )
        }
    }
}
