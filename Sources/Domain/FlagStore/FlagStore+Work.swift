package import Flags

/// Estimates of the work of commands and explanations, in about nanoseconds.
extension FlagStore {
    /// The least work of a part of a change set.
    package static let workPerPart = 20_000
    private static let workPerByte = 10
    private static let workPerClause = 5_000
    private static let workPerListedValue = 800
    private static let workPerSearchedValue = 40

    /// The work of applying a command; that of a change set is counted only until it is heavy.
    package func work(applying command: Command) -> Int {
        guard case .tenancy(let tenancy) = command else { return self.work(changing: command) }
        var set: StoredChangeSet?
        var last: ChangeSetPortion?
        switch tenancy.kind {
        case .submitChanges(let submission):
            last = submission.portion
            set = self.changeSets[submission.organization, submission.portion.id]
        case .runChangeSet(let organization, let id): set = self.changeSets[organization, id]
        case .decideProposal(let environment, let id, isApproved: true):
            set = self.changeSets[environment.organization, id]
        case .removeEnvironment, .removeOrganization, .erasePerson:
            let tenant = self.tenants[command.organization]
            let objects = (tenant?.flagCount ?? 0) + (tenant?.companies.count ?? 0)
            return objects * Self.workPerPart
        default: return 0
        }
        // The node that asks may not have applied the staged portions yet.
        let count = last.map { Int($0.offset) + $0.parts.count } ?? set?.set.count ?? 0
        var work = count * Self.workPerPart + Int(set?.set.bytes ?? 0) * Self.workPerByte
        for part in ((set?.portions ?? []) + [last?.parts ?? []]).joined() {
            guard work < FlagsLimits.heavyWorkMin else { break }
            work += self.work(changing: part.command)
        }
        return work
    }

    /// What an explanation takes beyond the evaluation: it searches the lists of segments for similar values.
    package func work(explaining key: FlagKey, in environment: EnvironmentID) -> Int {
        (self.flag(environment, key)?.flag.targeting.segmentKeys ?? []).reduce(0) {
            $0 + (self.segment(environment, $1)?.definition.included.count ?? 0)
                * Self.workPerSearchedValue
        }
    }

    /// The regular expressions that the flag or segment of a command has already.
    package func patterns(changedBy command: Command) -> CompiledPatterns {
        if case .putSegment(let place, let definition) = command,
            let segment = self.states[place]?.compiledSegment(definition.key)
        {
            return segment.patterns
        }
        return self.flag(changedBy: command)?.patterns ?? CompiledPatterns()
    }

    /// The work of a change of a flag or a segment, which checks and compiles all its rules and lists; 0 for other commands.
    private func work(changing command: Command) -> Int {
        var work = self.flag(changedBy: command).map { Self.work(of: $0.flag.targeting) } ?? 0
        switch command {
        case .createFlag(_, let definition), .restoreFlag(_, _, let definition, _):
            work += Self.work(of: definition.targeting)
        case .updateFlag(_, _, let patch):
            work += Self.work(
                of: patch.rules?.map(\.clauses) ?? [],
                listing: (patch.targets ?? []).reduce(0) {
                    $0 + $1.values.count
                }
            )
        case .putSegment(_, let segment):
            work += Self.work(
                of: segment.rules,
                listing: segment.included.count + segment.excluded.count
            )
        default:
            return work + self.storedCount(byPatch: [ChangePart(command)]) * Self.workPerListedValue
        }
        guard command.hasPatterns else { return work }
        return work + command.patternWork(besides: self.patterns(changedBy: command))
    }

    private static func work(of targeting: Targeting) -> Int {
        Self.work(
            of: targeting.rules.map(\.clauses),
            listing: targeting.targets.reduce(targeting.overrides.count) { $0 + $1.values.count }
        )
    }

    private static func work(of rules: [[Clause]], listing values: Int) -> Int {
        rules.joined().reduce(values * Self.workPerListedValue) {
            $0 + Self.workPerClause + $1.values.count * Self.workPerListedValue
        }
    }

    private func flag(changedBy command: Command) -> CompiledFlag? {
        switch command {
        case .updateFlag(let place, let key, _), .restoreFlag(let place, let key, _, _),
            .setOverride(let place, let key, _), .removeOverride(let place, let key, _, _):
            self.flag(place, key)?.compiled
        default: nil
        }
    }
}
