package import BanderaWire
package import Flags

/// The request of a method of the client port: what the contract says of the method.
package protocol MethodRequest: WireMessage, Hashable, Sendable {
    /// What a call is answered with.
    associatedtype Answer: WireMessage & Hashable

    /// What is called with it.
    static var method: ClientMethod { get }

    /// What right it takes, and where.
    ///
    /// - Parameter own: who asks, whose organization and environment stand in for what the request leaves
    ///   out; both are empty for those who may see all.
    func question(own: Authority) -> AccessQuestion

    /// What the node that answers must know.
    var freshness: Freshness { get }

    /// Whether a method that writes only checks the request; a field `dry_run` provides it.
    var isDryRun: Bool { get }
}

extension MethodRequest {
    package var isDryRun: Bool { (self as? any ChangeSetMessage)?.terms.isDryRun ?? false }
}

extension MethodRequest {
    package var freshness: Freshness { Freshness() }
}

/// How new the state must be that a request is answered from.
package struct Freshness: Hashable, Sendable {
    /// The node has applied this revision.
    package var atLeast: Revision
    /// The node has applied everything that was acknowledged before the call.
    package var isLinearizable: Bool

    package init(atLeast: Revision = .zero, isLinearizable: Bool = false) {
        self.atLeast = atLeast
        self.isLinearizable = isLinearizable
    }
}

extension WriteRequest {
    /// The least that the command takes: the state machine, which knows what there is, asks again.
    package func question(own: Authority) -> AccessQuestion {
        var environment = self.command.environment
        // Where an alert is only the state knows.
        if case .acknowledgeAlert = self.command { environment = own.environment }
        var action = self.command.leastAction
        if self.isProposal, ChangePart(self.command).isAllowed, let place = self.command.place,
            own.proposing.permits(action, in: place)
        {
            action = .prepare
        }
        return AccessQuestion(
            action,
            organization: self.command.organization,
            environment: environment
        )
    }

    /// What the caller has seen of the object that it changes.
    package var freshness: Freshness { Freshness(atLeast: self.basedOn ?? .zero) }
}

extension TenancyRequest {
    /// Without an organization it is about the caller's own.
    package func question(own: Authority) -> AccessQuestion {
        AccessQuestion(
            self.wantsAccess ? .readAccess : .readTenancy,
            organization: self.organization.or(own.organization)
        )
    }
}

extension SignInLinkRequest {
    /// Every person has this permission, and no application or token with scopes.
    package func question(own: Authority) -> AccessQuestion {
        AccessQuestion(.readCluster, organization: own.organization, environment: own.environment)
    }
}

extension InviteRequest {
    /// Another node may just have added the member, or changed their account.
    package var freshness: Freshness { Freshness(isLinearizable: true) }
}

extension WithdrawInvitationRequest {
    package var freshness: Freshness { Freshness(isLinearizable: true) }
}

extension AuditRequest {
    /// Rows of members and tokens show who has which rights.
    package func question(own: Authority) -> AccessQuestion {
        let kinds = [ObjectHistoryRow.Kind.member, .token].map(\.rawValue)
        return AccessQuestion(
            kinds.contains(self.kind) ? .readAccess : .readHistory,
            organization: self.organization,
            environment: self.environment
        )
    }
}

extension EvaluateRequest {
    package func question(own: Authority) -> AccessQuestion {
        // Explanations, the past and the future show rules.
        let showsRules = self.wantsExplanation || self.asOf != .zero || self.time != nil
        return AccessQuestion(showsRules ? .readFlags : .evaluate, self.environment)
    }
}

extension WatchRequest {
    package func question(own: Authority) -> AccessQuestion {
        AccessQuestion(self.context == nil ? .watchRules : .watchValues, self.environment)
    }
}

extension String {
    func or(_ other: String) -> String { self.isEmpty ? other : self }
}
