internal import BanderaReleases
internal import FlagStore
package import Flags

extension FlagStore {
    /// Objects that are looked at to learn which regions and roles there are.
    private static let sampleMax = 2_000
    /// Names of one kind that one change is warned of.
    static let warningsMax = 10
    /// The fields of a flag that can name plans, roles, companies and regions.
    private static let audienceFields: FieldSet<Flag.Field> = [
        .plans, .roles, .companies, .regions, .rules,
    ]

    /// Effects of a change that its author may not expect.
    package func warnings(about command: Command) -> [Phrase] {
        if case .tenancy(let tenancy) = command, case .changeOverrides = tenancy.kind {
            var seen: Set<Phrase> = []
            let all = command.singleChanges.flatMap(self.warnings(about:))
            return Array(all.filter { seen.insert($0).inserted }.prefix(Self.warningsMax))
        }
        let ofRules = ClauseWarnings.all(about: command).prefix(Self.warningsMax)
        let others: [Phrase] =
            self.audienceWarnings(about: command) + self.measurementWarnings(about: command)
            + self.gateWarnings(about: command) + self.typeWarnings(about: command)
            + self.inversionWarnings(about: command) + self.protectionWarnings(about: command)
            + self.pauseWarnings(about: command) + command.patternWarnings.prefix(Self.warningsMax)
        return others + self.percentageWarnings(about: command) + ofRules
            + self.exclusionWarnings(about: command)
    }

    /// The exclusions that a new version of a segment lacks.
    private func exclusionWarnings(about command: Command) -> [Phrase] {
        guard case .putSegment(let place, let segment) = command,
            let old = self.segment(place, segment.key)?.definition.excluded, old != segment.excluded
        else { return [] }
        let kept = IDSet(segment.excluded)
        let ended = old.filter { !kept.contains($0) }
        guard !ended.isEmpty else { return [] }
        return [.endsExclusion(segment.key, ended.shortList { TextRules.abridged($0) })]
    }

    /// What a change names that its organization does not have, so that it reaches nobody.
    ///
    /// An organization that has recorded no plans or companies keeps them elsewhere.
    private func audienceWarnings(about command: Command) -> [Phrase] {
        let environment: EnvironmentID
        let audiences: [Audience]
        switch command {
        case .createFlag(let place, let definition):
            environment = place
            audiences = [definition.audience, definition.targeting.rules.audience]
        case .updateFlag(let place, _, let patch):
            guard !patch.fields.isDisjoint(with: Self.audienceFields) else { return [] }
            let audience = Audience(
                plans: patch.plans ?? [],
                roles: patch.roles ?? [],
                companies: patch.companies ?? [],
                regions: patch.regions ?? []
            )
            environment = place
            audiences = [audience, (patch.rules ?? []).audience]
        case .setOverride(let place, _, let override):
            let audience = Audience(
                plans: override.level == .plan ? [override.subject] : [],
                companies: override.level == .company ? [override.subject] : []
            )
            environment = place
            audiences = [audience]
        case .removeMember(let organization, let name):
            return self.warnings(aboutLosing: name, of: organization)
        case .putMember(let member) where member.role != .organizationAdmin:
            return self.warnings(aboutLosing: member.name, of: member.organization)
                + self.warnings(aboutRolesOf: member)
        case .startRelease(let place, _, let plan):
            let waves = Audience(regions: plan.steps.flatMap(\.regions))
            environment = place
            audiences = plan.steps.compactMap(\.audience) + [waves]
        default:
            return []
        }
        guard let tenant = self.directory(of: environment.organization) else { return [] }
        var warnings: [Phrase] = []
        if case .startRelease(_, let key, let plan) = command,
            let flag = self.flag(environment, key)?.flag
        {
            warnings = plan.warningPhrases + self.warnings(about: plan, of: flag)
        }
        let plans = audiences.flatMap(\.plans).filter { tenant.plans[$0] == nil }
        let companies = audiences.flatMap(\.companies).filter { tenant.companies[$0] == nil }
        return warnings
            + Self.warnings(plans, .unknownPlan, environment.organization, tenant.plans.keys)
            + Self.warnings(
                companies,
                .unknownCompany,
                environment.organization,
                tenant.companies.keys
            )
            + self.unusual(audiences.flatMap(\.roles), .unusualRole, environment, \.roles)
            + self.unusual(
                audiences.flatMap(\.regions),
                .unusualRegion,
                environment,
                \.regions,
                tenant.companies.values.prefix(Self.sampleMax).map(\.region)
            )
    }

    /// That nobody is left who can manage who may do what.
    private func warnings(aboutLosing name: String, of organization: String) -> [Phrase] {
        guard let members = self.directory(of: organization)?.members,
            let name = self.member(named: name, of: organization)?.name,
            members[name]?.role == .organizationAdmin,
            !members.values.contains(where: { $0.role == .organizationAdmin && $0.name != name })
        else { return [] }
        return [.lastAdmin(name, organization)]
    }

    /// A role in a misspelled environment leaves the member with their usual rights in the real one.
    private func warnings(aboutRolesOf member: TeamMember) -> [Phrase] {
        let organization = member.organization
        let exceptions = member.environmentRoles.filter { $0.role != member.role }
        let unknown = exceptions.map(\.environment).filter {
            self.environment(EnvironmentID(organization: organization, environment: $0)) == nil
        }
        guard !unknown.isEmpty else { return [] }
        let known = self.environments(of: organization).map(\.id.environment)
        return Self.warnings(unknown, .unknownRoleEnvironment, organization, known)
    }

    /// What a release takes from users who have the flag, and what it does too late.
    private func warnings(about plan: ReleasePlan, of flag: Flag) -> [Phrase] {
        var warnings: [Phrase] = []
        let steps = plan.preview(from: flag, startingAt: max(self.time, flag.start ?? self.time))
        if let first = steps.first, first.rollout < flag.rollout {
            warnings.append(.releaseShrinks(first.rollout, flag.rollout))
        }
        if let end = flag.end, let late = steps.first(where: { $0.earliestStart >= end }) {
            warnings.append(.flagEndsBeforeStep(flag.key, end.rfc3339, late.step + 1))
        }
        return warnings
    }

    private static func warnings(
        _ unknown: [String],
        _ entry: Phrase,
        _ organization: String,
        _ known: some Collection<String>
    ) -> [Phrase] {
        guard !known.isEmpty else { return [] }
        return unknown.prefix(Self.warningsMax).map { name in
            let warning = entry(organization, name)
            return self.nearest(to: name, known).map { .didYouMean(warning, $0) } ?? warning
        }
    }

    /// Roles and regions are not recorded: only a name that is nearly one in use is suspicious.
    private func unusual(
        _ names: [String],
        _ entry: Phrase,
        _ environment: EnvironmentID,
        _ part: KeyPath<Audience, [String]>,
        _ others: @autoclosure () -> [String] = []
    ) -> [Phrase] {
        guard !names.isEmpty, let view = self.view(of: environment) else { return [] }
        let flags = view.unsortedFlags.prefix(Self.sampleMax)
        let inRules = flags.lazy.flatMap(\.flag.targeting.rules).flatMap(\.clauses).prefix(
            Self.sampleMax
        )
        .filter { clause in Audience.fields.contains { $0 == clause.attribute && $1 == part } }
        .flatMap(\.texts).prefix(Self.sampleMax)
        let known = Set(
            flags.flatMap { $0.flag.audience[keyPath: part] } + Array(inRules) + others()
        )
        let unknown = names.filter { name in
            known.firstIndex(of: name).map { !known[$0].isSame(as: name) } ?? true
        }
        return unknown.prefix(Self.warningsMax).compactMap { name in
            Self.nearest(to: name, known.sorted()).map {
                .didYouMean(entry(name), $0)
            }
        }
    }

    private static func nearest(to name: String, _ known: some Collection<String>) -> String? {
        var nearest = NearestName(to: name)
        for other in known.prefix(Self.sampleMax) { nearest.consider(other) }
        return nearest.found
    }
}

extension [Rule] {
    /// The plans, roles, companies and regions that the rules ask for.
    fileprivate var audience: Audience {
        func names(_ attribute: String) -> [String] {
            self.flatMap(\.clauses).filter {
                $0.attribute == attribute && $0.comparison == .isIn && !$0.ignoresCase
            }
            .flatMap(\.values).compactMap { value in
                if case .string(let text) = value { text } else { nil }
            }
        }
        return Audience(
            plans: names("plan"),
            roles: names("role"),
            companies: names("company"),
            regions: names("region")
        )
    }
}
