internal import BanderaReleases
internal import Flags
internal import Merging

extension ApplyPlan {
    /// The steps that apply a flag; empty if the flag matches.
    static func flag(
        _ item: DesiredState.PlacedFlag,
        _ known: Flag?
    ) throws(FileFailure) -> [ApplyStep] {
        let place = item.environment
        guard let known else {
            let wanted = try self.completed(item.definition)
            let difference = Difference(
                kind: "flag",
                subject: wanted.key.rawValue,
                before: .null,
                after: wanted.document
            )
            var step = ApplyStep(
                .create,
                difference,
                of: place.organization,
                in: place,
                basis: .zero,
                wanted.creation(in: place),
                needs: self.needs(of: wanted, in: place)
            )
            step.definition = wanted
            return [step]
        }
        let present = FlagDefinition(known)
        var wanted = item.definition
        // Fields that cannot be changed keep their values if the file does not have them.
        if wanted.salt.isEmpty { wanted.salt = present.salt }
        if wanted.bucketBy.isEmpty { wanted.bucketBy = present.bucketBy }
        wanted.keepUnsaid(of: present, said: item.said)
        let staying = item.ignored.union(item.kept)
        let grouped = self.groups(of: known, servingSidesOf: wanted, except: staying)
        let keepsGroups = staying.contains(.rollout) && wanted.keepGroups(of: grouped)
        var carried = known
        carried.targeting = grouped.targeting
        let drift = item.kept.isEmpty ? present : item.drift(in: carried)
        for field in staying.inOrder { wanted.take(field, from: drift) }
        // An audience that the kept rules store already would limit all of them.
        if staying.contains(.rules), known.hasMovedAudience,
            wanted.audience == known.rolloutAudience
        {
            wanted.audience = known.audience
        }
        let stated = known.with(wanted)
        wanted.keepControlled(of: grouped)
        wanted = try self.completed(wanted, replacing: present)
        wanted.settleGroups(of: known)
        var result = known.with(wanted)
        // An experiment does not control its audience, also if rules store that.
        if known.phase != nil, known.release == nil, item.isMerged,
            stated.rolloutAudience != known.rolloutAudience
        {
            var groups = FlagGroups(result)
            groups.rolloutAudience = stated.rolloutAudience
            result = groups.stored()
        }
        // A file that does not state the groups means the audience as a command does.
        if staying.contains(.rules) || keepsGroups || known.phase != nil {
            result.replaceMovedAudience(since: known.audience)
        }
        if !item.ignored.isDisjoint(with: Flag.listFields) {
            result.definition = known.keeping(staying, in: result.definition, of: item.definition)
        }
        var steps = try self.update(of: known, to: result.definition, in: place)
        for index in steps.indices { steps[index].ignored = item.ignored }
        return steps
    }

    /// The flag whose groups a file keeps, with the on and off variations that it will have.
    private static func groups(
        of known: Flag,
        servingSidesOf file: FlagDefinition,
        except staying: FieldSet<Flag.Field>
    ) -> Flag {
        guard known.hasGroupRules,
            let wanted = try? self.completed(file, replacing: known.definition)
        else { return known }
        var edited = known.definition
        for field in [Flag.Field.variations, .onVariation, .offVariation]
        where !staying.contains(field) {
            edited.take(field, from: wanted)
        }
        let hasSameSides =
            (edited.onVariation, edited.offVariation) == (known.onVariation, known.offVariation)
        return hasSameSides ? known : known.with(known.carryingGroups(into: edited))
    }

    /// The step that gives a flag a complete definition; empty if it has that.
    static func update(
        of known: Flag,
        to wanted: FlagDefinition,
        in place: EnvironmentID
    ) throws(FileFailure) -> [ApplyStep] {
        var present = FlagDefinition(known)
        var before = present.document
        var commands: [Command] = []
        if known.isArchived {
            before = .document(before, and: ["archived": true])
            let past = Revision(known.revision.rawValue - 1)
            commands = [.restoreFlag(place, known.key, present, from: past)]
            // A flag leaves the archive disabled.
            present.enabled = false
        }
        let difference = Difference(
            kind: "flag",
            subject: wanted.key.rawValue,
            before: before,
            after: wanted.document
        )
        guard !difference.isEmpty else { return [] }
        do throws(FlagsError) {
            commands += try wanted.update(from: present, in: place)
        } catch {
            throw .invalid(error.message)
        }
        var step = ApplyStep(
            .update,
            difference,
            of: place.organization,
            in: place,
            basis: known.revision,
            commands,
            checkedAlone: known.isArchived ? nil : self.independent(commands, of: present),
            needs: self.needs(of: wanted, in: place)
        )
        step.referred = self.needs(of: present, in: place)
        step.definition = wanted
        return [step]
    }

    /// The objects that must exist before a flag can be created.
    static func needs(of flag: FlagDefinition, in place: EnvironmentID) -> [String] {
        flag.targeting.prerequisites.map { "flag \(place)/\($0.flag)" }
            + flag.targeting.rules.flatMap(\.clauses).segments.map { "segment \(place)/\($0)" }
            + self.needs(in: place)
    }

    /// The objects that must exist before anything in an environment.
    static func needs(in place: EnvironmentID) -> [String] {
        ["environment \(place)", "organization \(place.organization)"]
    }

    static func completed(
        _ definition: FlagDefinition,
        replacing present: FlagDefinition? = nil
    ) throws(FileFailure) -> FlagDefinition {
        var definition = definition
        definition.chooseVariationsByName(keeping: present)
        do throws(FlagsError) {
            return try definition.validatedInAnyStatus()
        } catch {
            throw .invalid(error.message)
        }
    }

    /// The commands that the cluster can check on the current flag.
    private static func independent(
        _ commands: [Command],
        of present: FlagDefinition
    ) -> [Command] {
        let names = present.variations.map(\.name)
        return commands.filter { command in
            switch command {
            case .updateFlag(_, _, let patch):
                let lasting = patch.variations?.map(\.name) ?? names
                return present.targeting.overrides.allSatisfy { lasting.contains($0.variation) }
            case .setOverride(_, _, let override):
                return names.contains(override.variation)
            default:
                return true
            }
        }
    }
}
