internal import Changes
internal import Declarative
internal import Flags
internal import Markup

/// The names and values of the fields of documents, for people.
struct FieldWords: PanelView {
    let context: PanelContext

    /// The labels of groups, recoveries and pruning, whose documents are not part of the contract.
    private static let otherLabels: [String: (String, String)] = [
        "previous_id": ("Previous cluster", "Clúster anterior"),
        "kept": ("Last revision kept", "Última revisión conservada"),
        "resumed": ("First new revision", "Primera revisión nueva"),
        "rows": ("Rows", "Filas"), "last_id": ("Last row", "Última fila"), "hash": ("Hash", "Hash"),
        "origin": ("Host", "Host"), "recipients": ("Recipients", "Destinatarios"),
        "events": ("Events", "Eventos"), "environments": ("Environments", "Entornos"),
        "language": ("Language", "Idioma"), "groups": ("Groups", "Grupos"),
        "before_ms": ("Before", "Antes de"),
    ]

    func label(_ name: String) -> String {
        (Self.declaredLabels[name] ?? Self.otherLabels[name]).map { self.say($0.0, $0.1) } ?? name
    }

    /// The words for the groups of a flag.
    var groups: GroupWording {
        var wording = GroupWording()
        wording.condition = {
            $0.isEmpty ? self.say("everybody", "todos") : self.flagWords.clauses($0)
        }
        wording.share = { self.flagWords.percent($0) }
        wording.separator = ": "
        return wording
    }

    /// What a field loses and gains; of a list only those elements, unless their order changes.
    func difference(
        _ name: String,
        _ before: Value,
        _ after: Value
    ) -> (removed: [String], added: [String]) {
        let (old, new) = (self.texts(name, before), self.texts(name, after))
        // Words can hide a difference, such as that between 5 and "5".
        guard old != new || old.isEmpty else {
            return (self.cut([before.json]), self.cut([after.json]))
        }
        let common = Set(old).intersection(new)
        guard old.filter(common.contains) == new.filter(common.contains) else {
            return (self.cut(old), self.cut(new))
        }
        return (
            self.cut(old.filter { !common.contains($0) }),
            self.cut(new.filter { !common.contains($0) })
        )
    }

    /// As many texts, and as much of each, as a difference shows.
    func cut(_ texts: [String]) -> [String] {
        let (count, letters) = (PanelLimits.differencesMax, PanelLimits.differenceLettersMax)
        return texts.prefix(count).map { $0.count > letters ? $0.prefix(letters) + "…" : $0 }
            + (texts.count > count ? [self.more(texts.count - count)] : [])
    }

    /// One text for a value, or one for each element of a list.
    func texts(_ name: String, _ value: Value) -> [String] {
        let words = self.flagWords
        switch (name, value) {
        case ("client_side", .null): return self.texts(name, .bool(true))
        case (_, .null), (_, .string("")): return []
        case (_, .array(let elements)): return elements.flatMap { self.texts(name, $0) }
        case (_, .bool(let isSet)): return [isSet ? self.say("yes", "sí") : "no"]
        case ("rollout_percentage", .number(let percent)):
            return [self.format.percent(percent / 100, digits: 3)]
        case ("before_ms", .number(let time)):
            return Int64(exactly: time).map { [Timestamp(milliseconds: $0).rfc3339] } ?? []
        case ("status", .string(let text)):
            return [FlagStatus(rawValue: text).map(words.name) ?? text]
        case ("bucket_by", .string(let attribute)) where !attribute.isEmpty:
            return [words.attribute(attribute)]
        case ("logo", .string(let url)):
            return [EmbeddedLogo(url: url).map { "\($0.format.rawValue) \($0.fingerprint)" } ?? url]
        case (_, .string(let id)) where NameKind(field: name) != nil:
            return [self.directory.name(of: id, NameKind(field: name))]
        case (_, .string(let text)):
            let isMoment = ["_date", "_at", "_until"].contains(where: name.hasSuffix)
            return [(isMoment ? try? self.format.moment(Timestamp(parsing: text)) : nil) ?? text]
        case ("attributes", .object(let fields)):
            return fields.map { "\($0.name): \($0.value.json)" }
        default: return (try? self.sentences(name, value, words)) ?? [value.json]
        }
    }

    private func sentences(_ name: String, _ value: Value, _ words: FlagWords) throws -> [String]? {
        switch name {
        case "rules" where value.fields["serve"] != nil:
            return [words.rule(try Rule(document: value))]
        case "rules":
            guard case .array(let clauses) = value.fields["clauses"] else {
                return [words.clauses([])]
            }
            return [words.clauses(try clauses.map { try Clause(document: $0) })]
        case "plan":
            return [ReleaseWords(context: self.context).plan(try ReleasePlan(document: value))]
        case "overrides": return [words.override(try Override(document: value))]
        case "prerequisites": return [words.prerequisite(try Prerequisite(document: value))]
        case "weights": return [words.shares([try WeightedVariation(document: value)])]
        case "hashing", "weights_hashing": return [try Hashing(document: value).formula]
        case "targets":
            let target = try Target(document: value)
            return words.names(target.attribute, target.values).map {
                "\(words.attribute(target.attribute)) \($0): \(target.variation)".trimmed
            }
        case "variations":
            let variation = try Variation(document: value)
            return ValueText.leaves(variation.value, path: variation.name)
        case "schema": return ValueText.leaves(value, path: "")
        case "environment_roles":
            let exception = try EnvironmentRole(document: value)
            return ["\(exception.environment): \(self.name(of: exception.role))"]
        default: return nil
        }
    }
}
