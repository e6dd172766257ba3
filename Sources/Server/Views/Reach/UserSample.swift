internal import FlagStore
internal import Flags

/// Made-up users of an organization's companies, on whom flags are evaluated to estimate their reach.
///
/// The cluster counts users but does not store them. The sample spreads evenly over the companies,
/// and over the roles that the flags name.
struct UserSample {
    private static let size = 2_000
    private static let companiesMax = 500
    private static let flagsMax = 100
    private static let unknownMax = 10
    /// Flags with costly rules are evaluated for fewer users.
    private static let timeMax = Duration.milliseconds(50)

    private let environment: EnvironmentID
    let users: [SampleUser]
    /// Whether rules divide users too, so that only the real buckets keep each user on one side.
    private let usesBuckets: Bool

    /// - Parameters:
    ///   - others: more flags whose plans, roles and regions the sample has.
    ///   - companies: one user of each company; by default, they are read from the store.
    init(
        for flags: [Flag],
        naming others: [Flag] = [],
        in environment: EnvironmentID,
        of store: CallerView,
        size: Int = Self.size,
        companies: [SampleUser]? = nil
    ) {
        self.environment = environment
        self.usesBuckets = flags.contains {
            $0.targeting.storesGroups || $0.definition.hasPercentageInRules
        }
        let flags = Self.withPrerequisites(flags) { store.flag(environment, $0) } + others
        // The empty text stands for all values that no flag names.
        let named = { (attribute: String, list: KeyPath<Audience, [String]>) in
            Set(flags.flatMap { $0.audience[keyPath: list] + $0.values(of: attribute) } + [""])
                .sorted()
        }
        var kinds = companies ?? store.sampleUsers(in: environment, limit: Self.companiesMax)
        if kinds.isEmpty {
            let regions = named("region", \.regions).prefix(20)
            kinds = named("plan", \.plans).prefix(20).flatMap { plan in
                regions.map { SampleUser(plan: plan, region: $0) }
            }
        }
        let roles = named("role", \.roles)
        self.users = (0..<size).map { index in
            let role = roles[(index / kinds.count + index % kinds.count) % roles.count]
            return kinds[index % kinds.count].colleague("user-\(index + 1)", role: role)
        }
    }

    static func withPrerequisites(_ flags: [Flag], _ find: (FlagKey) -> Flag?) -> [Flag] {
        var all = flags
        var seen = Set(flags.map(\.key))
        var next = 0
        while next < all.count, all.count < Self.flagsMax {
            all += all[next].targeting.prerequisites.filter { seen.insert($0.flag).inserted }
                .compactMap { find($0.flag) }
            next += 1
        }
        return all
    }

    /// The first attributes that decide on a flag and that no user of the sample has, sorted.
    ///
    /// If there are any, the sample tells nothing: a rule on `device` can match everybody or nobody.
    func unknownAttributes(of flag: Flag, in store: CallerView) -> [String] {
        guard flag.isServing, !flag.isEarly(at: store.now), !flag.hasEnded(at: store.now) else {
            return []
        }
        let flags = Self.withPrerequisites([flag]) { store.flag(self.environment, $0) }
            .filter(\.isServing)
        var names = Set(flags.flatMap(\.targeting.targets).map(\.attribute))
        var clauses = flags.flatMap(\.targeting.rules).flatMap(\.clauses)
        var open = flags.flatMap(\.targeting.segmentKeys)
        var seen: Set<String> = []
        while let key = open.popLast() {
            guard seen.insert(key).inserted,
                let segment = store.segment(self.environment, key)?.definition
            else { continue }
            if segment.included.count + segment.excluded.count > 0 {
                names.insert(segment.attribute)
            }
            clauses += segment.rules.joined()
            open += segment.segmentKeys
        }
        names.formUnion(clauses.map(\.attribute))
        let keys = ["", Flag.targetingKeyName]
        let users = self.users.prefix(Self.companiesMax)
        let unknown = names.subtracting(keys).sorted().lazy.filter { name in
            !users.contains { $0.has(name) }
        }
        // Lists name few users, and buckets need no real keys; a pattern can match all of them.
        let matchesKeys = clauses.contains {
            keys.contains($0.attribute)
                && ![.segment, .isIn, .position, .exists].contains($0.comparison)
        }
        return Array(unknown.prefix(Self.unknownMax)) + (matchesKeys ? [Flag.targetingKeyName] : [])
    }

    /// The results of a flag for the users, from the first on, as far as the time allows.
    func evaluate(_ key: FlagKey, in store: CallerView) -> [Evaluation] {
        guard let view = store.view(of: self.environment),
            let stored = view.compiledFlag(key)
        else { return [] }
        let buckets = stored.flag.rolloutHashing.share(below: stored.flag.rollout.thousandths)
        let share = Double(buckets) / Double(WeightedVariation.total)
        let extremes = [RolloutPercentage.none, .all].map { rollout in
            var flag = stored.flag
            flag.rollout = rollout
            return CompiledFlag(flag, previous: stored)
        }
        let deadline = ContinuousClock.now + Self.timeMax
        var results: [Evaluation] = []
        for user in self.users {
            // Hashed keys would put 11 % of the sample into a rollout of 10 %. Multiples of the
            // golden ratio spread evenly instead.
            let place = (Double(results.count + 1) * 0.618_033_988_75).truncatingRemainder(
                dividingBy: 1
            )
            results.append(
                user.evaluate(
                    self.usesBuckets ? stored : extremes[place < share ? 1 : 0],
                    now: store.now,
                    in: view
                )
            )
            if results.count.isMultiple(of: 16), .now > deadline { break }
        }
        return results
    }

    /// The part for which a mark is set; there is one for each evaluated user.
    func part(_ marks: [Bool]) -> SampleShare {
        guard marks.contains(true) else { return SampleShare() }
        let companies = self.users.prefix(marks.count).map(\.company)
        let marked = zip(companies, marks).filter(\.1).map(\.0)
        return SampleShare(
            users: Double(marked.count) / Double(marks.count),
            companies: Double(Set(marked).count) / Double(Set(companies).count)
        )
    }
}

extension Flag {
    /// The values of an attribute that its rules and overrides name.
    fileprivate func values(of attribute: String) -> [String] {
        self.targeting.rules.flatMap(\.clauses)
            .filter { $0.attribute == attribute && $0.comparison != .position }.flatMap(\.values)
            .compactMap { value -> String? in
                if case .string(let text) = value { text } else { nil }
            }
            + self.targeting.overrides.filter { $0.level.rawValue == attribute }.map(\.subject)
    }
}
