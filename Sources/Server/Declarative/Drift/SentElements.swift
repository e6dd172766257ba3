internal import BanderaClientProtocol
internal import BanderaReleases
package import Flags
internal import Merging

/// The elements of an object in the last files of its source, and in those that still wait.
package struct SentElements: Sendable {
    package let source: String
    /// `false` if an earlier release has recorded a list, whose elements are then missing.
    package let isComplete: Bool
    /// The revision at which files have last changed one of them, if it was read from the state.
    package let revision: Revision
    private var record: SourceRecord
    /// The key and the content of each element, by the name of its list.
    private var lists: [String: Set<String>] = [:]

    init(_ record: SourceRecord, of kind: ChangedObject.Kind, at revision: Revision = .zero) {
        let names = ObjectFields.listNames(of: kind)
        (self.source, self.record, self.revision) = (record.source, record, revision)
        self.isComplete = names.allSatisfy { record.list(hashed: record.hashes[$0]) != nil }
        for name in names {
            self.lists[name] = Set(
                record.versions(of: name).flatMap(\.entries).map { $0.key + $0.content }
            )
        }
    }

    /// Those that no waiting set is still to add or remove.
    package var settled: SentElements {
        var elements = self
        for name in self.lists.keys {
            for version in self.record.versions(of: name) {
                elements.lists[name]?.formIntersection(version.entries.map { $0.key + $0.content })
            }
        }
        for key in self.record.sets.keys { elements.record.hashes[key] = nil }
        return elements
    }

    /// Whether the document of a flag or a segment may lack one of their rules, targets, overrides or entries of the audience.
    package func hasRecipients(lackingIn document: Value) -> Bool {
        let own = SentElements(
            SourceRecord(source: self.source, ObjectFields(document), after: nil),
            of: .flag
        )
        return FlagMerge.recipientFields.inOrder.map(\.rawValue).contains {
            self.lists[$0]?.isSubset(of: own.lists[$0] ?? []) == false
        }
            // The keys of overrides are hashes.
            || self.record.hashes.contains {
                Flag.Field(rawValue: $0) == nil && own.record.hashes[$0] != $1
            }
    }

    /// Whether they have a flag at 0 %.
    package var hasNoRollout: Bool {
        [nil, ListDigest.hash(Value.number(0).json)].contains(
            self.record.hashes[Flag.Field.rollout.rawValue]
        )
    }

    /// Whether they have a flag that is disabled.
    package var isDisabled: Bool {
        self.record.hashes[Flag.Field.enabled.rawValue] == ListDigest.hash(Value.bool(false).json)
    }

    /// Whether they have an item of a list.
    package func contains(_ item: Value, in list: String) -> Bool {
        ListElement.all(in: [item]).allSatisfy {
            self.lists[list]?.contains($0.key + $0.content) == true
        }
    }

    /// Whether they have an element of a flag, in either of its forms.
    package func contains(_ element: FlagElement) -> Bool {
        let hasRule = { (rule: Rule) in self.contains(rule.document, in: Flag.Field.rules.rawValue)
        }
        switch element {
        case .rule(let rule): return hasRule(rule)
        case .target(let list):
            // A file can name the attribute of users, or leave it out.
            var named = list
            named.attribute = list.field
            return [list, named].contains {
                self.contains($0.document, in: Flag.Field.targets.rawValue)
                    || Rule.moving($0, from: .targets).allSatisfy(hasRule)
            }
        case .override(let list):
            let override = list.override(for: list.values[0])
            return override.map(self.record.has) == true
                || Rule.moving(list, from: .overrides).allSatisfy(hasRule)
        }
    }
}

extension SourceRecord {
    fileprivate func has(_ override: Override) -> Bool {
        self.hashes[Self.key(ObjectFields.name(override.level, override.subject))]
            == ListDigest.hash(override.document.json)
    }
}
