internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Spreadsheets

/// The ways in which the edit of a list can do less than its author thinks.
extension EditSegmentRequest {
    /// Warnings about IDs that seem to be of another kind than those of the segment.
    func warnings(
        aboutKindOf ids: [String],
        _ list: IDList?,
        in segment: SegmentDefinition,
        _ names: NameDirectory
    ) -> [Phrase] {
        let heading = list?.heading ?? ""
        guard segment.attribute.isEmpty else {
            let areUsers = segment.attribute == "company" && IDList.namesUsers(heading)
            return areUsers ? [.usersAsCompanies(self.key, heading)] : []
        }
        if IDList.suggestsCompanies(heading) { return [.companiesAsUsers(self.key, heading)] }
        guard !self.isRemoval else { return [] }
        let isAddress = { (id: String) in id.utf8.contains(UInt8(ascii: "@")) }
        if self.attribute.isEmpty, ids.allSatisfy(isAddress),
            !segment.included.contains(where: isAddress)
        {
            return [.addressesAsUsers]
        }
        let companies = IDList.namesUsers(heading) ? [] : names.companies(among: ids)
        let shown = companies.shortList { TextRules.abridged($0) }
        return companies.isEmpty ? [] : [.companiesAmongUsers(self.key, shown)]
    }

    /// Warnings about the members and the exclusions that stay, and about the blocks that end.
    func warnings(
        about patch: SegmentPatch,
        of ids: [String],
        in segment: SegmentDefinition,
        isBlocklist: Bool
    ) -> [Phrase] {
        var warnings: [Phrase] = []
        if self.isRemoval || self.isExclusive, !segment.rules.isEmpty {
            warnings.append(.rulesStillInclude(self.key))
        }
        let kept = IDSet(self.adds ? segment.excluded : []).values.subtracting(
            IDSet(patch.readmitted).values
        )
        if !kept.isEmpty, let names = kept.intersection(IDSet(ids).values).names {
            warnings.append(.exclusionsStay(self.key, names))
        }
        if isBlocklist,
            let names = IDSet(self.isExclusive ? patch.removed : patch.excluded).values.names
        {
            warnings.append(.blocksEnd(self.key, names))
        }
        if !self.adds, let names = segment.members(resembling: ids).names {
            warnings.append(.otherLetterCase(self.key, names))
        }
        return warnings
    }
}

extension SegmentDefinition {
    /// The members that differ only in letter case or leading zeros from those of some IDs that are none.
    fileprivate func members(resembling ids: [String]) -> Set<Value> {
        let folded = { (id: String) in id.drop { $0 == "0" }.lowercased() }
        let members = IDSet(self.included)
        let missing = IDSet(ids.lazy.filter { !members.contains($0) }.map(folded))
        guard !missing.isEmpty else { return [] }
        let ended = IDSet(ids + self.excluded)
        return IDSet(self.included.filter { missing.contains(folded($0)) && !ended.contains($0) })
            .values
    }
}

extension FlagStore {
    /// Names the IDs that a blocklist has already, and that keep a flag; the plan names those that join it.
    func warnings(aboutKnownAmong ids: [String], besides patch: SegmentPatch) -> [Phrase] {
        guard ids.count > patch.added.count else { return [] }
        let (place, key) = (patch.environment, patch.key)
        let known = IDSet(ids).values.subtracting(IDSet(patch.added).values)
        let segments = self.segments(of: place)
        let names = self.flags(reachedFrom: [.segment(key)], in: place).prefix(
            ChangeImpact.flagsMax
        )
        return names.compactMap { name in
            guard let flag = self.flag(place, name)?.flag, flag.isServing,
                case let reach = SegmentReach(of: flag, in: segments), reach.stopping.contains(key)
            else { return nil }
            return reach.ids(passing: key, among: known).names.map { .namedIDsPass(name, $0, key) }
        }
    }
}
