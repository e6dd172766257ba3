internal import Advice
internal import FlagStore
internal import Flags

/// What the author of a file may not have meant, though it is valid.
package enum ApplyWarnings {
    /// The warnings about the steps of a plan, in their order.
    package static func all(about steps: [ApplyStep], from current: CurrentState) -> [String] {
        steps.flatMap { step in
            self.typeChange(in: step) + step.commands.flatMap(ClauseWarnings.all).map(\.english)
                + step.commands.compactMap { self.missingLogo(in: $0, from: current) }
        }
            + self.spellings(in: steps, from: current)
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
    private static func missingLogo(in command: Command, from current: CurrentState) -> String? {
        guard case .putOrganization(let item) = command, item.hasLogoPlaceholder,
            item.branding.logo != current.organizations[item.id]?.branding.logo
        else { return nil }
        return "the uploaded logo of \(item.id) is not in the file or in this cluster: "
            + "remove branding.logo, and upload the image in the panel"
    }

    /// Says that the values of a flag become those of another type.
    private static func typeChange(in step: ApplyStep) -> [String] {
        guard step.difference.kind == "flag",
            let before = try? FlagDefinition(document: step.difference.before),
            let after = try? FlagDefinition(document: step.difference.after),
            let warning = after.typeWarning(since: before)
        else { return [] }
        let words = after.variations.compactMap { variation -> String? in
            guard case .string(let text) = variation.value else { return nil }
            return ["yes", "no", "on", "off"].contains(text.lowercased()) ? text : nil
        }
        let hint =
            before.servedType == .boolean && !words.isEmpty
            ? "; \(words.joined(separator: " and ")) are strings: write true and false" : ""
        return [warning.english + hint]
    }

    /// Names that would look the same as others and have other bytes.
    private static func spellings(
        in steps: [ApplyStep],
        from current: CurrentState
    ) -> [String] {
        let companies = steps.filter { $0.difference.kind == "company" }
        return Set(steps.compactMap(\.environment)).sorted().flatMap { place in
            let changed = steps.filter { $0.environment == place }
            let typed = changed + companies.filter { $0.organization == place.organization }
            guard typed.contains(where: { SpellingIndex.isWorthwhile($0.difference.after) }) else {
                return [String]()
            }
            var rest = current
            for step in changed {
                let subject = step.difference.subject
                if step.difference.kind == "flag" {
                    rest.flags[place]?[FlagKey(subject)] = nil
                } else {
                    rest.segments[place]?[subject] = nil
                }
            }
            var names = rest.names(in: place)
            for step in typed { names.add(step.difference.after, at: step.subject) }
            return typed.flatMap {
                names.warnings(about: $0.difference.after, at: $0.subject)
            }
        }
    }
}

extension ApplyStep {
    /// The kind and the key or id, such as `flag new_search`.
    package var subject: String { "\(self.difference.kind) \(self.difference.subject)" }
}
