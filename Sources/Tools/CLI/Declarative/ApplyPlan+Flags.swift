internal import Flags

extension ApplyPlan {
    /// The steps that apply a flag; empty if the flag matches.
    static func flag(
        _ item: DesiredState.PlacedFlag,
        _ known: Flag?
    ) throws(CommandFailure) -> [ApplyStep] {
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
                self.creation(of: wanted, in: place),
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
        // A running release controls these fields.
        if known.release != nil {
            wanted.rollout = present.rollout
            wanted.audience = present.audience
            wanted.targeting.weights = present.targeting.weights
        }
        if known.experiment != nil {
            (wanted.salt, wanted.bucketBy) = (present.salt, present.bucketBy)
            wanted.rollout = present.rollout
            wanted.targeting.weights = present.targeting.weights
            wanted.targeting.prerequisites = present.targeting.prerequisites
        }
        if known.release != nil || known.experiment != nil {
            wanted.targeting.hashing = present.targeting.hashing
            wanted.targeting.weightsHashing = present.targeting.weightsHashing
        }
        wanted = try self.completed(wanted)
        let difference = Difference(
            kind: "flag",
            subject: wanted.key.rawValue,
            before: present.document,
            after: wanted.document
        )
        guard !difference.isEmpty else { return [] }
        let commands = try self.update(from: present, to: wanted, in: place)
        var step = ApplyStep(
            .update,
            difference,
            of: place.organization,
            in: place,
            basis: known.revision,
            commands,
            judgedAlone: self.independent(commands, of: present),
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

    private static func completed(
        _ definition: FlagDefinition
    ) throws(CommandFailure) -> FlagDefinition {
        do throws(FlagsError) {
            return try definition.validatedInAnyStatus()
        } catch {
            throw .usage(error.message)
        }
    }

    /// The commands that create a flag with any status.
    ///
    /// A flag can only be created as draft or active. To reach another status, it passes through
    /// these while it is disabled, so that no user gets it.
    private static func creation(
        of wanted: FlagDefinition,
        in place: EnvironmentID
    ) -> [Command] {
        guard wanted.status != .draft, wanted.status != .active else {
            return [.createFlag(place, wanted)]
        }
        var first = wanted
        first.status = .active
        first.enabled = false
        var last = FlagPatch()
        last.status = wanted.status
        last.enabled = wanted.enabled
        return [.createFlag(place, first), .updateFlag(place, wanted.key, last)]
    }

    private static func update(
        from present: FlagDefinition,
        to wanted: FlagDefinition,
        in place: EnvironmentID
    ) throws(CommandFailure) -> [Command] {
        let patch: FlagPatch
        do throws(FlagsError) {
            patch = try FlagPatch(from: present, to: wanted)
        } catch {
            throw .usage(error.message)
        }
        let overrides = Override.changes(
            from: present.targeting.overrides,
            to: wanted.targeting.overrides
        )
        // Overrides of removed variations must be removed before the patch, and overrides of new
        // variations set after it.
        let lasting = wanted.variations.map(\.name)
        let replaced = present.targeting.overrides.filter { old in
            !lasting.contains(old.variation)
                && overrides.set.contains { $0.level == old.level && $0.subject == old.subject }
        }
        return (overrides.removed + replaced).map { override in
            .removeOverride(place, wanted.key, override.level, subject: override.subject)
        }
            + (patch.isEmpty ? [] : [.updateFlag(place, wanted.key, patch)])
            + overrides.set.map { .setOverride(place, wanted.key, $0) }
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
