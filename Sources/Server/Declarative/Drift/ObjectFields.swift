package import BanderaClientProtocol
internal import BanderaReleases
package import Flags
internal import Merging

/// An object as the units that a file can write or leave alone: its existence, each field, and each override.
package struct ObjectFields: Sendable {
    /// The name of the unit that an object has while it exists and is not archived.
    package static let existence = ""
    /// The name of a segment's list of IDs.
    package static let included = "included"
    /// The name of its list of exclusions.
    package static let excluded = "excluded"
    private static let flagLists = FlagMerge.fields.inOrder
        .filter { $0 != .rollout && $0 != .overrides }.map(\.rawValue)
    private static let overridePrefix = "\(Flag.Field.overrides.rawValue)/"

    /// The JSON of the units that are not empty, by name.
    var values: [String: String] = [:]
    /// The units that were read as lists of elements.
    package private(set) var lists: [String: [Value]] = [:]

    /// Reads a document, which is null if the object does not exist.
    package init(_ document: Value) {
        guard case .object(let fields) = document else { return }
        if document[Flag.Field.archived.rawValue] != true { self.values[Self.existence] = "true" }
        for field in fields where ![.null, "", []].contains(field.value) {
            if field.name == Flag.Field.overrides.rawValue {
                for item in field.value.arrayItems ?? [] {
                    guard let override = try? Override(document: item) else { continue }
                    self.values[Self.name(override.level, override.subject)] =
                        override.document.json
                }
            } else if !["revision", Flag.Field.archived.rawValue].contains(field.name) {
                self.values[field.name] = field.value.json
                if Self.isList(field.name) { self.lists[field.name] = field.value.arrayItems }
            }
        }
    }

    /// The document of an object with these units.
    func document() throws(FlagsError) -> Value {
        var fields: [Value.Field] = []
        var overrides: [Value] = []
        for (name, json) in self.values.sorted(by: <) where name != Self.existence {
            let bounds = JSONReader.Bounds(bytesMax: json.utf8.count, valuesMax: json.utf8.count)
            let value = try JSONReader.typed(Array(json.utf8), within: bounds)
            if Self.field(of: name) == .overrides {
                overrides.append(value)
            } else {
                fields.append(Value.Field(name: name, value: value))
            }
        }
        if !overrides.isEmpty {
            fields.append(
                Value.Field(name: Flag.Field.overrides.rawValue, value: .array(overrides))
            )
        }
        return .object(fields.sortedByName())
    }

    /// The JSON of a unit; `nil` if it is empty.
    package subscript(name: String) -> String? { self.values[name] }

    /// The units that differ; only the existence, if that does.
    package func differing(from other: ObjectFields) -> Set<String> {
        guard self[Self.existence] == other[Self.existence] else { return [Self.existence] }
        return self.units(differingFrom: other)
    }

    /// The units that a file with `wanted` writes; a flag that leaves the archive still has its fields.
    package func written(by wanted: ObjectFields) -> Set<String> {
        self.values.isEmpty || wanted[Self.existence] == nil
            ? self.differing(from: wanted) : self.units(differingFrom: wanted)
    }

    private func units(differingFrom other: ObjectFields) -> Set<String> {
        Set(self.values.keys).union(other.values.keys).filter { self[$0] != other[$0] }
    }

    /// The units of a kind of objects that have elements.
    static func listNames(of kind: ChangedObject.Kind) -> [String] {
        switch kind {
        case .flag: Self.flagLists
        case .segment: [Self.included, Self.excluded, Flag.Field.rules.rawValue]
        default: []
        }
    }

    /// Whether a unit of a flag or a segment has elements.
    package static func isList(_ name: String) -> Bool {
        Self.flagLists.contains(name) || Self.listNames(of: .segment).contains(name)
    }

    /// The name of an override, such as `overrides/company/globex`.
    package static func name(_ level: OverrideLevel, _ subject: String) -> String {
        Self.overridePrefix + level.rawValue + (subject.isEmpty ? "" : "/\(subject)")
    }

    /// The field of a flag that has a unit.
    package static func field(of name: String) -> Flag.Field? {
        name.hasPrefix(Self.overridePrefix) ? .overrides : Flag.Field(rawValue: name)
    }
}

extension ChangedObject {
    /// Reads the names in a response, where environments have their organization.
    init(kind: String, environment: String, subject: String) {
        let short = { (name: String) in String(name.split(separator: "/").last ?? "") }
        let kind = Kind(rawValue: kind) ?? .organization
        self.init(kind, kind == .environment ? short(subject) : subject, in: short(environment))
    }
}

extension ObjectChange {
    /// The object of a file that it changes.
    package var object: ChangedObject {
        ChangedObject(kind: self.kind, environment: self.environment, subject: self.subject)
    }
}

extension ObjectFields {
    /// The names of the lists of an audience.
    package static let audienceNames = Flag.audienceFields.inOrder.map(\.rawValue)
}

extension FlagPatch {
    /// Whether its rules store groups, or the condition of the rollout.
    package var hasGroupRules: Bool { self.rules?.contains(where: \.isGenerated) == true }
}

extension Command {
    /// The fields that it sets, or `nil` for all, and a document with their values.
    package var statedFields: (names: [String]?, document: Value)? {
        switch self {
        case .updateFlag(_, _, let patch):
            (patch.fields.inOrder.map(\.rawValue), patch.values.document)
        case .setOverride(_, _, let override):
            (
                [ObjectFields.name(override.level, override.subject)],
                ["overrides": [override.document]]
            )
        case .removeOverride(_, _, let level, let subject):
            ([ObjectFields.name(level, subject)], [:])
        case .createFlag(_, let flag), .restoreFlag(_, _, let flag, _): (nil, flag.document)
        case .putSegment(_, let segment): (nil, segment.document)
        case .putCompany(let company): (nil, company.document)
        case .putPlan(let plan): (nil, plan.document)
        case .putEnvironment(let environment): (nil, environment.document)
        case .putOrganization(let organization): (nil, organization.document)
        case .archiveFlag, .removeSegment: (nil, .null)
        default: nil
        }
    }
}
