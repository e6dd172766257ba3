internal import Advice
internal import FlagStore
internal import Flags

extension FlagStore {
    /// Warns of listed values that match nobody, and of countries' names in place of their codes.
    func nameWarnings(about command: Command) -> [Phrase] {
        var values: [NameKind: Set<String>] = [:]
        var regions: [String] = []
        let rulesRegions = { (rules: [Rule]) in
            rules.flatMap(\.clauses).filter { $0.nameKind == .region }.flatMap(\.texts)
        }
        let companies = { (targets: [Target]) in
            Set(targets.filter { $0.attribute == "company" }.flatMap(\.values))
        }
        switch command {
        case .putSegment(_, let segment):
            values = segment.namedValues
            regions = Array(values[.region] ?? [])
        case .createFlag(_, let flag):
            regions = flag.audience.regions + rulesRegions(flag.targeting.rules)
        case .updateFlag(let place, let key, let patch):
            if let targets = patch.targets {
                let known = self.flag(place, key)?.flag.targeting.targets ?? []
                values[.company] = companies(targets).subtracting(companies(known))
            }
            regions = (patch.regions ?? []) + rulesRegions(patch.rules ?? [])
        default: return []
        }
        guard !values.isEmpty || !regions.isEmpty else { return [] }
        values[.region] = Set(regions.filter { Country.named($0) != nil })
        let organization = command.organization
        // Without flags, so that a mistake does not count as a value in use once it is saved.
        let names = NameDirectory(
            tenancy: self,
            view: nil,
            organization: organization,
            language: .english
        )
        let entries: [(NameKind, Phrase)] = [
            (.company, .noCompanyWithID), (.plan, .noPlanWithID), (.region, .countryAsRegion),
        ]
        return entries.flatMap { kind, entry -> [Phrase] in
            let texts = (values[kind] ?? []).sorted()
            return zip(texts, names.match(texts, kind)).filter { $1 != .id }
                .prefix(ChangeLimits.guessesMax).map { text, match in
                    switch match {
                    case .name(let value), .unknown(let value?):
                        .nearestField(entry(organization, text), value.id)
                    case .shared(let all): .nameIsShared(text, all.shortList(\.id))
                    default: entry(organization, text)
                    }
                }
        }
    }
}
