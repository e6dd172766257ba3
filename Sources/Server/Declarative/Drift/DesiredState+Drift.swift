internal import BanderaClientProtocol
internal import Flags

extension DesiredState {
    /// All objects, with their fields as the files have them.
    var objects: [(ChangedObject, ObjectFields)] {
        var all = self.organizations.map { (ChangedObject(.organization, $0.id), $0.document) }
        all += self.environments.map {
            (ChangedObject(.environment, $0.id.environment), $0.document)
        }
        all += self.plans.map { (ChangedObject(.plan, $0.id), $0.document) }
        all += self.companies.map { (ChangedObject(.company, $0.id), $0.document) }
        all += self.segments.map { ($0.object, $0.definition.document) }
        return all.map { ($0, ObjectFields($1)) } + self.flags.map { ($0.object, $0.fields) }
    }

    /// Gives fields the values that they have in the cluster.
    ///
    /// - Parameter kept: the names of `ObjectFields` for an object of an organization; `nil` if there are none.
    mutating func keep(
        from current: CurrentState,
        _ kept: (String, ChangedObject) -> Set<String>?
    ) throws(FlagsError) {
        for (index, item) in self.organizations.enumerated() {
            let names = kept(item.id, ChangedObject(.organization, item.id))
            try self.organizations[index].keep(names, of: current.organizations[item.id])
        }
        for (index, item) in self.environments.enumerated() {
            let names = kept(item.id.organization, ChangedObject(.environment, item.id.environment))
            try self.environments[index].keep(names, of: current.environments[item.id])
        }
        for (index, item) in self.plans.enumerated() {
            let names = kept(item.organization, ChangedObject(.plan, item.id))
            try self.plans[index].keep(names, of: current.plans["\(item.organization)/\(item.id)"])
        }
        for (index, item) in self.companies.enumerated() {
            let names = kept(item.organization, ChangedObject(.company, item.id))
            try self.companies[index].keep(
                names,
                of: current.companies["\(item.organization)/\(item.id)"]
            )
        }
        for (index, item) in self.segments.enumerated() {
            let present = current.segments[item.environment]?[item.definition.key]?.definition
            try self.segments[index].definition.keep(
                kept(item.environment.organization, item.object),
                of: present
            )
        }
        for (index, item) in self.flags.enumerated() {
            guard let names = kept(item.environment.organization, item.object),
                let present = current.flags[item.environment]?[item.definition.key]
            else { continue }
            self.flags[index].keep(names, of: present)
        }
    }

    /// Replaces some flags and segments by complete documents.
    mutating func take(_ documents: [ChangedObject: Value]) throws(FlagsError) {
        for (index, item) in self.segments.enumerated() {
            guard let document = documents[item.object] else { continue }
            self.segments[index].definition = try SegmentDefinition(document: document)
        }
        for (index, item) in self.flags.enumerated() {
            guard let document = documents[item.object] else { continue }
            self.flags[index].definition = try FlagDefinition(document: document)
            (self.flags[index].ignored, self.flags[index].kept) = ([], [])
            self.flags[index].isMerged = true
        }
    }
}

extension DesiredState.PlacedSegment {
    var object: ChangedObject {
        ChangedObject(.segment, self.definition.key, in: self.environment.environment)
    }
}

extension DesiredState.PlacedFlag {
    var object: ChangedObject {
        ChangedObject(.flag, self.definition.key.rawValue, in: self.environment.environment)
    }

    /// The fields as the file has them, with their defaults.
    var fields: ObjectFields {
        var fields = ObjectFields(
            ((try? ApplyPlan.completed(self.definition)) ?? self.definition).document
        )
        // These keep their values unless the file has them, so writing the default is an edit.
        for field in Flag.Field.later.inOrder where self.said.contains(field) {
            fields.values[field.rawValue] = fields[field.rawValue] ?? "null"
        }
        return fields
    }

    fileprivate mutating func keep(_ names: Set<String>, of present: Flag) {
        // The defaults follow from the file's variations, not from those that are kept.
        if let complete = try? ApplyPlan.completed(self.definition, replacing: present.definition) {
            self.definition.onVariation = complete.onVariation
            self.definition.offVariation = complete.offVariation
        }
        self.kept = FieldSet(names.compactMap { Flag.Field(rawValue: $0) })
        // Ignored rules differ only where they store the file's lists.
        if self.ignored.contains(.rules), self.kept.contains(.rules) {
            self.kept = self.kept.union(Flag.listFields)
        }
        let isKept = { (override: Override) in
            names.contains(ObjectFields.name(override.level, override.subject))
        }
        let own = self.definition.targeting.overrides.filter { !isKept($0) }
        let others = self.drift(in: present).targeting.overrides.filter(isKept)
        self.definition.targeting.overrides = (own + others).sorted { $0.precedes($1) }
    }

    /// The version of a flag from which the file takes its drift.
    func drift(in present: Flag) -> FlagDefinition {
        self.ignored.union(self.kept).contains(.variations)
            ? present.definition : present.definition.following(renamesIn: self.definition)
    }
}

extension Documented {
    fileprivate mutating func keep(_ names: Set<String>?, of present: Self?) throws(FlagsError) {
        guard let names, let present = present?.document else { return }
        var fields = self.document.fields
        for name in names { fields[name] = present[name] == .null ? nil : present[name] }
        self = try Self(document: .object(of: fields))
    }
}
