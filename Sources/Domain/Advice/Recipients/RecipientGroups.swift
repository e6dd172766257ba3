internal import BanderaReleases
internal import FlagStore
internal import Flags

/// The rows of a flag as the parts of one sentence.
struct RecipientGroups {
    /// More rules are only counted.
    private static let rulesMax = 2

    private(set) var granted: [Phrase] = []
    private(set) var excepted: [Phrase] = []
    /// The lists that come before an exception.
    private(set) var exempt: [Phrase] = []

    init(of flag: Flag, names: Recipients.Naming) {
        let rows = flag.recipientRows
        let isForAll = rows.last?.group == UserGroup([], at: .all)
        let isBase = { (row: RecipientRow) in row.origin == .rollout || row.group.condition.isEmpty
        }
        let base = rows.filter { isBase($0) && !$0.isException }
        let lists = rows.filter { !isBase($0) && [.list, .lock].contains($0.origin) }
        let rules = rows.filter { !isBase($0) && ![.list, .lock].contains($0.origin) }
        let giving = isForAll ? [] : rules.filter { !$0.isException }
        var taking = rules.filter { isForAll ? $0.group.share < .all : $0.isException }
        for index in taking.indices where !taking[index].isException {
            let rest = WeightedVariation.total - taking[index].group.share.thousandths
            taking[index].group.share = RolloutPercentage(thousandths: rest) ?? .all
        }
        if base.isEmpty, giving.isEmpty { taking = [] }
        // A list and an exception of different fields can have common users, for whom the first decides.
        let opposes = { (row: RecipientRow, others: ArraySlice<RecipientRow>) in
            others.contains {
                $0.isException != row.isException
                    && $0.group.condition.listedField != row.group.condition.listedField
            }
        }
        let listed = lists.indices.filter { !lists[$0].isException }
        var exempt = listed.filter { !taking.isEmpty || opposes(lists[$0], lists[$0...]) }
        var excepted = lists.indices.filter { lists[$0].isException }
        if base.isEmpty, giving.isEmpty, !isForAll, !exempt.isEmpty {
            (exempt, excepted) = ([], excepted.filter { opposes(lists[$0], lists[$0...]) })
        }
        let phrases = lists.map { $0.phrase(names: names) }
        self.exempt = exempt.map { phrases[$0] }
        self.granted =
            isForAll
            ? [.everybodyGets]
            : base.map { $0.phrase(names: names) }
                + listed.filter { !exempt.contains($0) }.map { phrases[$0] }
                + Self.counting(giving, names)
        self.excepted = excepted.map { phrases[$0] } + Self.counting(taking, names)
    }

    private static func counting(_ rules: [RecipientRow], _ names: Recipients.Naming) -> [Phrase] {
        guard rules.count > Self.rulesMax else { return rules.map { $0.phrase(names: names) } }
        return [.andOtherGroups(rules[0].phrase(names: names), rules.count - 1)]
    }
}
