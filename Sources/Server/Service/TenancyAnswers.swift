package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
internal import FlagStore
internal import Flags

/// The tenants that the caller may see; who belongs to them, for those who may manage that.
extension TenancyRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<TenancyResponse> {
        let (store, caller) = (context.store, context.caller)
        return .computed(for: caller.scope(self.organization) ?? "") { () throws(Status) in
            try self.tenants(store, caller)
        }
    }

    private func tenants(
        _ store: FlagStore,
        _ caller: Caller
    ) throws(Status) -> TenancyResponse {
        let only = caller.scope(self.organization)
        guard only != nil || self.companiesAfter.isEmpty else {
            throw Status(
                code: .invalidArgument,
                message: "companies come in pages of one organization: name it"
            )
        }
        if !self.company.isEmpty {
            let company = store.company(self.company, of: only ?? "")
            return TenancyResponse(
                revision: store.applied,
                organizations: [],
                environments: [],
                plans: [],
                companies: company.map { [$0] } ?? []
            )
        }
        let found =
            self.wantsCompanies ? Self.companies(store, of: only, after: self.companiesAfter) : []
        let page = AnswerPage(
            found,
            countMax: ServiceLimits.companiesPerAnswerMax,
            size: \.packedBytesMax
        )
        // The next pages of companies come alone.
        guard self.companiesAfter.isEmpty else {
            return TenancyResponse(
                revision: store.applied,
                organizations: [],
                environments: [],
                plans: [],
                companies: page.elements,
                hasMoreCompanies: page.hasMore
            )
        }
        let managesAccess = caller.authority.permits(.readAccess, organization: only ?? "")
        let tokens = managesAccess ? store.tokens(of: only) : []
        return TenancyResponse(
            revision: store.applied,
            organizations: only.map {
                store.organization($0).map { [$0.withLogoPlaceholder] } ?? []
            }
                ?? store.organizations.map(\.withLogoPlaceholder),
            environments: store.environments(of: only),
            plans: store.plans(of: only),
            companies: page.elements,
            members: managesAccess ? store.members(of: only) : [],
            tokens: tokens,
            hasMoreCompanies: page.hasMore,
            tokenUses: tokens.compactMap { token in
                store.lastUse(of: token).map {
                    TokenUse(organization: token.organization, token: token.id, usedAt: $0)
                }
            }
        )
    }

    /// One company more than an answer may have, if there are so many.
    private static func companies(
        _ store: FlagStore,
        of only: String?,
        after id: String
    ) -> [Company] {
        let limit = ServiceLimits.companiesPerAnswerMax + 1
        if let only { return store.companies(of: only, after: id, limit: limit) }
        var companies: [Company] = []
        for organization in store.organizations where companies.count < limit {
            companies += store.companies(
                of: organization.id,
                after: id,
                limit: limit - companies.count
            )
        }
        return companies
    }
}

extension WhoAmIRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<WhoAmIResponse> {
        .state(
            WhoAmIResponse(
                actor: context.caller.actor,
                authority: context.caller.authority,
                expiresAt: context.caller.token == nil
                    ? context.certificate.map { Timestamp(milliseconds: $0.expiresAt * 1_000) }
                    : context.caller.expiresAt,
                timeZone: context.store.organization(context.caller.authority.organization)
                    .map { $0.timeZone.isEmpty ? "UTC" : $0.timeZone } ?? ""
            )
        )
    }
}
