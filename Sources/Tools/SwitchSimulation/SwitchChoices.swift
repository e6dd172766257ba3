internal import Advice
internal import BanderaClientProtocol
internal import Flags

internal import struct Raft.SplitMix64

/// Draws flags, requests to the switch, and the edits that people make beside it.
struct SwitchChoices {
    private static let conditions = [
        "country = MX", "orders > 2", "segment beta", "plan not in FREE",
    ]
    private static let imported = #"{"algorithm": "sha1", "prefix": "old."}"#
    private static let writtenRules = [
        "staff: role in ADMIN and country = DE -> on", "quiet: region in AR -> off",
        "half: orders > 4 -> on 50 %, off 50 %", "color: plan in GOLD -> blue",
        "colors: region in CO -> blue 20 %, on 20 %, off 60 %",
        "moved: role in VIEWER -> off 70 %, on 30 % hashing \(Self.imported)",
        #"placed: user position {"hashing": \#(Self.imported), "to": 20} -> on"#,
    ]
    private static let planLimit = [
        "plan-outside-rollout: plan not in PRO -> off",
        "no-plan-outside-rollout: plan not exists -> off",
    ]
    /// As version 0.4.0 and imports wrote them.
    private static let storedRules: [[String]] = [
        ["segment beta"] + Self.planLimit,
        ["country = MX -> on 10 %, off 90 %", "region in CO, MX -> on 50 %, off 50 %"],
        ["role in VIEWER -> off", "company in bank", "region in MX -> on 10 %, off 90 %"]
            + Self.planLimit,
        [
            "mx-outside-rollout: country not in MX -> off",
            "no-mx-outside-rollout: country not exists -> off",
            "mx-without-unit: user not exists -> off",
        ],
        Self.planLimit + ["admins: role in ADMIN -> on"],
    ]

    private var random: SplitMix64
    /// Whether its requests can name two companies.
    private let listsCompanies: Bool
    /// The requests for groups so far, if it returns to them, as people do who raise a share.
    private var earlier: [SwitchFlagRequest]?

    init(seed: UInt64) {
        (self.random, self.listsCompanies) = (SplitMix64(seed: seed), seed.isMultiple(of: 11))
        self.earlier = seed.isMultiple(of: 8) ? [] : nil
    }

    mutating func chance(_ percent: UInt64) -> Bool { self.random.next(in: 1...100) <= percent }

    /// A flag that is on: for nobody if it is new, and else with targeting from several origins.
    mutating func flag(isNew: Bool) throws -> FlagDefinition {
        var flag = FlagDefinition(key: SwitchWorld.key, enabled: true, status: .active)
        flag.salt = "salt-\(self.random.next(in: 0...999))"
        flag.variations = ["on", "blue", "off"].map { Variation(name: $0, value: .string($0)) }
        guard !isNew else { return flag }
        if self.chance(60) { flag.rollout = self.share() }
        if self.chance(20) { flag.audience.plans = self.some(SwitchWorld.plans) }
        if self.chance(15) { flag.targeting.weights = WeightedVariation.equal(["on", "blue"]) }
        if self.chance(15) {
            flag.targeting.hashing = Hashing(algorithm: "murmur3_modulo", prefix: "pay:")
        }
        let written = Self.writtenRules.filter { _ in self.chance(15) }
        let stored = self.chance(40) ? self.pick(Self.storedRules) : []
        flag.targeting.rules = try (written + stored).map { try Rule(text: $0) }
        return flag
    }

    /// A request that names users, a group or everybody.
    mutating func request(isOn: Bool) -> SwitchFlagRequest {
        guard let earlier = self.earlier, earlier.count > 1, self.chance(80) else {
            let request = self.newRequest(isOn: isOn)
            if request.users.isEmpty, !request.isForEverybody { self.earlier?.append(request) }
            return request
        }
        var request = self.pick(earlier)
        (request.isOn, request.isExclusive) = (isOn, false)
        request.rollout = isOn && self.chance(50) ? self.share() : nil
        return request
    }

    private mutating func newRequest(isOn: Bool) -> SwitchFlagRequest {
        var request = SwitchFlagRequest(
            organization: SwitchWorld.place.organization,
            environment: SwitchWorld.place.environment,
            key: SwitchWorld.key,
            isOn: isOn,
            terms: ChangeTerms()
        )
        if self.chance(12) {
            request.users = self.some(["u1", "u2", "u3"])
            return request
        }
        if isOn, self.chance(55) {
            request.rollout = self.chance(4) ? RolloutPercentage.none : self.share()
        }
        request.isForEverybody = isOn && self.chance(15)
        guard !request.isForEverybody else { return request }
        for _ in 0..<self.pick([1, 1, 1, 2]) {
            switch self.random.next(in: 0...4) {
            case 0 where self.listsCompanies: request.companies = self.some(SwitchWorld.companies)
            case 0: request.companies = [self.pick(SwitchWorld.companies)]
            case 1: request.plans = self.some(SwitchWorld.plans)
            case 2: request.regions = self.some(SwitchWorld.regions)
            case 3: request.roles = [self.pick(SwitchWorld.roles)]
            default: request.condition = self.pick(Self.conditions)
            }
        }
        // Two names for one set would be one group only in the model.
        if request.condition.hasPrefix("plan") {
            (request.plans, request.condition) = ([], "plan not in FREE, PRO and orders > 1")
        }
        request.isExclusive = isOn && self.chance(3)
        return request
    }

    /// An override, a rule at any position, or a move of the slider; with its description.
    mutating func edit(of flag: Flag) throws -> (Command, String) {
        var patch = FlagPatch()
        if self.chance(50) {
            let places: [(OverrideLevel, [String])] = [
                (.plan, SwitchWorld.plans), (.company, SwitchWorld.companies),
                (.user, ["u1", "u2"]),
            ]
            let (level, subjects) = self.chance(4) ? (.organization, [""]) : self.pick(places)
            var override = Override(
                level: level,
                subject: self.pick(subjects),
                variation: self.pick(["on", "off", "off", "blue"])
            )
            override.isLocked = self.chance(20)
            return (
                .setOverride(SwitchWorld.place, flag.key, override),
                "override \(override.document.json)"
            )
        }
        if self.chance(50) {
            patch.rollout = self.share()
        } else {
            let rule = try Rule(text: self.pick(Self.writtenRules))
            var rules = flag.targeting.rules.filter { $0.id != rule.id }
            rules.insert(rule, at: self.pick(Array(0...rules.count)))
            patch.rules = rules
        }
        let text =
            patch.rollout.map { "rollout \($0)" } ?? "rules \(patch.rules?.map(\.text) ?? [])"
        return (.updateFlag(SwitchWorld.place, flag.key, patch), text)
    }

    private mutating func share() -> RolloutPercentage {
        RolloutPercentage(thousandths: self.pick([10, 25, 25, 50, 80, 100]) * 1_000) ?? .all
    }

    private mutating func some(_ items: [String]) -> [String] {
        Set([self.pick(items)] + (self.chance(30) ? [self.pick(items)] : [])).sorted()
    }

    private mutating func pick<Item>(_ items: [Item]) -> Item {
        items[Int(self.random.next(in: 0...UInt64(items.count - 1)))]
    }
}
