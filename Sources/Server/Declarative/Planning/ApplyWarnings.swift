internal import Advice
internal import FlagStore
internal import Flags

/// What the author of a file may not have meant, though it is valid.
package enum ApplyWarnings {
    /// The warnings of a change's plan that need no node, for a comparison.
    package static func foreseen(about steps: [ApplyStep], from current: CurrentState) -> [String] {
        var warnings = steps.flatMap { step in
            self.typeChange(in: step, from: current) + step.commands.flatMap(ClauseWarnings.all)
        }
        warnings += self.spellings(in: steps, from: current)
        return warnings.map(\.english)
    }

    /// The fields in a file that a running release or experiment decides, so that they are not applied.
    static func ignored(_ desired: DesiredState, _ current: CurrentState) -> [String] {
        desired.flags.compactMap { item in
            guard let known = current.flags[item.environment]?[item.definition.key],
                known.release != nil || known.experiment != nil
            else { return nil }
            let (owner, decided) =
                known.release != nil
                ? ("a release", self.released) : ("an experiment", Flag.experimentFields)
            let lasting = current.withoutExperiment(known)
            let fields = decided.filter {
                item.said.contains($0) && !item.ignored.contains($0)
                    && item.definition.value(of: $0) != lasting.value(of: $0)
            }
            guard !fields.isEmpty else { return nil }
            return "\(owner) decides \(fields.map(\.rawValue).joined(separator: ", ")) of flag "
                + "\(known.key) now: the values in the file are ignored"
        }
    }

    /// The segments and prerequisites that steps need, and that neither the files nor the cluster have.
    package static func missing(in steps: [ApplyStep], from current: CurrentState) -> [String] {
        let needing = steps.filter { step in
            !step.isRemoval
                && step.needs.contains { $0.hasPrefix("segment ") || $0.hasPrefix("flag ") }
        }
        guard !needing.isEmpty else { return [] }
        var existing = Set(steps.map(\.fullName))
        for (place, segments) in current.segments {
            existing.formUnion(segments.keys.map { "segment \(place)/\($0)" })
        }
        for (place, flags) in current.flags {
            existing.formUnion(
                flags.values.filter { !$0.isArchived }.map { "flag \(place)/\($0.key)" }
            )
        }
        existing.subtract(steps.filter(\.isRemoval).map(\.fullName))
        return needing.flatMap { step in
            Set(step.needs).sorted()
                .filter {
                    ($0.hasPrefix("segment ") || $0.hasPrefix("flag ")) && !existing.contains($0)
                }
                .map { "\(step.subject) needs \($0), which is missing" }
        }
    }

    /// The flags whose floats in a file reach clients as integers.
    package static func lostFloats(_ desired: DesiredState, _ current: CurrentState) -> [String] {
        desired.flags.filter(\.writesFloats).compactMap { item in
            var wanted = item.definition
            if let known = current.flags[item.environment]?[wanted.key] {
                wanted.keepUnsaid(of: known.definition, said: item.said)
            }
            return wanted.lostFloatsWarning?.english
        }
    }

    private static let released: [Flag.Field] = [
        .rollout, .plans, .roles, .companies, .regions, .weights, .hashing, .weightsHashing,
    ]

    /// An export contains only the placeholder of an uploaded logo.
    static func missingLogo(in command: Command, from current: CurrentState) -> String? {
        guard case .putOrganization(let item) = command, item.hasLogoPlaceholder,
            item.branding.logo != current.organizations[item.id]?.branding.logo
        else { return nil }
        return "the uploaded logo of \(item.id) is not in the file or in this cluster: "
            + "remove branding.logo, and upload the image in the panel"
    }

    private static func typeChange(in step: ApplyStep, from current: CurrentState) -> [Phrase] {
        guard let after = step.definition, let place = step.environment,
            let before = current.flags[place]?[after.key]
        else { return [] }
        return after.typeWarnings(since: before.definition)
    }

    private static func spellings(in steps: [ApplyStep], from current: CurrentState) -> [Phrase] {
        guard var check = SpellingCheck(steps.flatMap(\.commands)) else { return [] }
        for case (let place?, let steps) in Dictionary(grouping: steps, by: \.environment) {
            var flags = (current.flags[place] ?? [:]).filter { !$1.isArchived }.mapValues(
                \.definition
            )
            var segments = (current.segments[place] ?? [:]).mapValues(\.definition)
            for step in steps {
                if step.difference.kind == "segment" {
                    segments[step.difference.subject] = step.segment
                } else {
                    flags[FlagKey(step.difference.subject)] = step.definition
                }
            }
            check.compare(flags: flags.values, segments: segments.values)
        }
        return check.warnings
    }
}

extension ApplyStep {
    /// The kind and the key or id, such as `flag new_search`.
    package var subject: String { "\(self.difference.kind) \(self.difference.subject)" }
}
