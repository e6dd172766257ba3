package import BanderaClientProtocol
package import Flags

/// What calls are counted as for the audit log.
extension Caller {
    /// What one call is counted as.
    ///
    /// A member is named with the token that was shown, as in the history. A call that names no organization,
    /// such as the opening of a session for writes, is about the caller's own.
    ///
    /// - Parameters:
    ///   - organization: the one that the request names.
    ///   - format: the cluster's format level; at the first one, nodes of release 591e845 count as well, which
    ///     do neither.
    package func counted(
        _ method: String,
        of organization: String,
        at format: UInt32
    ) -> CallCount {
        var call = CallCount(
            actor: self.actor,
            organization: organization,
            method: method,
            count: 1
        )
        guard format >= FormatLevel.epochs else { return call }
        if organization.isEmpty { call.organization = self.authority.organization }
        if ActorID.isMember(self.actor) {
            call.actor = Principal(actor: self.actor, token: self.token ?? "").text
        }
        return call
    }

    /// What a call is counted as when a person reads something by it; `nil` for any other call.
    package func read(by call: MethodCall, at format: UInt32) -> CallCount? {
        guard self.authority.role.isHuman, format >= FormatLevel.epochs else { return nil }
        switch call {
        case .reportUsage, .localEvents, .handOverEvents, .exchangeRosters, .forwardAcknowledgement,
            .transfer:
            return nil
        case .apply(let request) where request.comparesOnly: break
        // Programs call these all the time, and they show nothing that is stored.
        case .whoAmI, .topology, .evaluate, .evaluateAll, .watch: return nil
        default: if call.method.isWrite { return nil }
        }
        return self.counted(
            call.method.rawValue,
            of: call.question(own: self.authority).organization,
            at: format
        )
    }
}
