package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
internal import FlagStore
internal import Flags

/// The tenants that the caller may see; who belongs to them, for those who may manage that.
extension TenancyRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> TenancyResponse {
        let store = context.store
        let caller = context.caller
        return try await context.compute(for: caller.scope(self.organization) ?? "") {
            () throws(Status) in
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
        try TextSearch.check(self.search)
        let count = ServiceLimits.count(self.limit, most: ServiceLimits.companiesPerAnswerMax)
        let found = self.wantsCompanies ? self.companies(store, of: only, count: count + 1) : []
        let page = AnswerPage(found, countMax: count, size: \.packedBytesMax)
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

    /// The first companies that the request selects, of one organization or of all.
    private func companies(_ store: FlagStore, of only: String?, count: Int) -> [Company] {
        let search = TextSearch(self.search)
        let after = self.companiesAfter
        var companies: [Company] = []
        for id in only.map({ [$0] }) ?? store.organizations.map(\.id) where companies.count < count
        {
            let room = count - companies.count
            guard !search.isEmpty else {
                companies += store.companies(of: id, after: after, limit: room)
                continue
            }
            var found: [Company] = []
            store.visitCompanies(of: id) { company in
                guard company.id > after, search.matches([company.id, company.name]) else { return }
                found.append(company)
            }
            companies += found.sorted { $0.id < $1.id }.prefix(room)
        }
        return companies
    }
}

extension WhoAmIRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> WhoAmIResponse {
        WhoAmIResponse(
            actor: context.caller.actor,
            authority: context.caller.authority,
            expiresAt: context.caller.token == nil
                ? context.certificate.map { Timestamp(milliseconds: $0.expiresAt * 1_000) }
                : context.caller.expiresAt,
            timeZone: context.store.organization(context.caller.authority.organization)
                .map { $0.timeZone.isEmpty ? "UTC" : $0.timeZone } ?? ""
        )
    }
}
