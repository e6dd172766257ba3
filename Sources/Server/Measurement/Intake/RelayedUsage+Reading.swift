package import BanderaClientProtocol
package import BanderaWire
package import Flags
package import Service

extension RelayedUsage {

    /// The usage of `caller`, without any yet.
    package init(of caller: Caller, in environment: EnvironmentID) {
        self.init(
            environment: environment,
            sender: caller.actor,
            isPublic: caller.authority.role == .clientSDK,
            isSigned: !caller.contextKey.isEmpty
        )
    }

    /// The client, with no more rights than the relay's own token.
    package var caller: Caller {
        Caller(
            actor: self.sender,
            authority: Authority(
                role: self.isPublic ? .clientSDK : .serverSDK,
                organization: self.environment.organization,
                environment: self.environment.environment
            ),
            // The relay has checked the signatures.
            contextKey: self.isSigned ? "checked" : ""
        )
    }

    /// The client's report; `nil` if there are evaluations instead.
    package func unpackedReport() throws(Status) -> UsageReport? {
        guard self.evaluations.isEmpty else { return nil }
        guard var report = try? UsageReport.decode(self.report),
            report.environment == self.environment
        else { throw Status(code: .invalidArgument, message: "the relayed report cannot be read") }
        if !self.json.isEmpty { report.json = self.json }
        try report.check(from: self.caller)
        return report
    }
}
