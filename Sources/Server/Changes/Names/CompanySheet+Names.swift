package import Flags
internal import Service
package import Spreadsheets

/// The names in a table of companies that stand for IDs.
extension CompanySheet {
    /// Replaces the names of countries in the region column by the codes that applications send.
    ///
    /// - Parameter regions: those that the organization uses already.
    package mutating func useCountryCodes(except regions: Set<String> = []) {
        self.replaceRegions { regions.contains($0) ? $0 : Country.named($0)?.code ?? $0 }
    }

    /// A plan for each new name; its ID is the name, as far as IDs allow.
    ///
    /// The list is empty if there are too many, as when a column of other values is taken for plans.
    package func plans(besides known: [Plan], of organization: String) -> [Plan] {
        let names = self.entries.compactMap(\.changes.plan)
        let isAlphanumeric = { (byte: UInt8) in
            (0x61...0x7A).contains(byte) || (0x30...0x39).contains(byte)
        }
        let words = { (name: String) in TextSearch.folded(name).split { !isAlphanumeric($0) } }
        var seen = Set(
            (known.flatMap { [$0.id, $0.name] } + [""]).map { Array(words($0).joined()) }
        )
        var plans: [Plan] = []
        for name in names where seen.insert(Array(words(name).joined())).inserted {
            guard plans.count < ChangeLimits.importPlansMax else { return [] }
            var plan = Plan(organization: organization, id: name, name: name)
            if (try? plan.validate()) == nil {
                plan.id = words(name).map { String(decoding: $0, as: UTF8.self) }.joined(
                    separator: "_"
                )
            }
            if (try? plan.validate()) != nil { plans.append(plan) }
        }
        return plans
    }
}
