internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

extension AdministrationClient {
    /// An organization's companies, sorted by ID, read in several requests.
    func companies(
        of organization: String,
        after: String = "",
        limit: Int = .max
    ) async throws(BanderaError) -> [Company] {
        var companies: [Company] = []
        var last = after
        while true {
            let part = try await self.tenancy(
                organization: organization,
                companiesAfter: last,
                wantsCompanies: true
            )
            companies += part.companies
            guard part.hasMoreCompanies, companies.count < limit, let next = part.companies.last
            else { break }
            last = next.id
        }
        return Array(companies.prefix(limit))
    }

    /// One company; `nil` if it does not exist.
    func company(
        _ id: String,
        of organization: String
    ) async throws(BanderaError) -> Company? {
        // Companies are sorted by ID, so that few come before it after its own beginning.
        var last = String(id.dropLast())
        while true {
            let part = try await self.tenancy(
                organization: organization,
                companiesAfter: last,
                wantsCompanies: true
            )
            if let company = part.companies.first(where: { $0.id == id }) { return company }
            guard part.hasMoreCompanies, let next = part.companies.last, next.id < id else {
                return nil
            }
            last = next.id
        }
    }
}
