internal import FlagStore
internal import Flags

/// The team's memory of its files, and of the values that they must not bring back.
struct FileJournal {
    /// The last entry of the named source for a flag.
    struct Base {
        let entry: Value
        /// The last proposal that can have each field.
        var proposed: [Flag.Field: Revision]
    }

    /// The last entry for each flag that git or an import has sent, and its change set.
    private(set) var sent: [FlagID: (entry: Value, id: Revision?)] = [:]
    private(set) var bases: [FlagID: Base] = [:]
    /// The earlier values of the fields whose last change was a rollback or an undo.
    private(set) var takenBack: [FlagID: [Flag.Field: Set<Value>]] = [:]
    private var earlier: [FlagID: [Flag.Field: Set<Value>]] = [:]

    mutating func note(_ turn: Turn) {
        for id in turn.edited {
            guard let old = turn.before.flag(id), let new = turn.after.flag(id) else {
                self.earlier[id] = nil
                self.takenBack[id] = nil
                continue
            }
            for field in new.changedFields(since: old) {
                self.earlier[id, default: [:]][field, default: []].insert(old.value(of: field))
                self.takenBack[id, default: [:]][field] =
                    turn.takesBack(id) ? self.earlier[id]?[field] : nil
            }
        }
        self.bases = self.bases.filter { turn.after.store.environment($0.key.environment) != nil }
        guard let call = turn.call, let answer = turn.answer, answer.isSuccess else { return }
        let set = UInt64(answer.body["id"].text).map { Revision($0) }
        for (id, entry) in call.entries {
            self.sent[id] = (entry, set)
            let isLeftOut = answer.body["drift"].items.contains {
                $0["subject"].text == id.key && $0["fields"].items.isEmpty
            }
            // A scheduled creation takes the edits.
            let isAmended =
                turn.after.flag(id) == nil
                && turn.after.store.schedules(of: "acme").contains {
                    $0.set.id > turn.before.store.applied && $0.set.flags.contains(id.key)
                }
            guard call.hasSource, !isLeftOut || isAmended else { continue }
            let old = self.bases[id]
            var base = Base(
                entry: entry,
                proposed: old?.proposed.filter { !turn.before.hasRun($0.value) } ?? [:]
            )
            if !call.isScheduled {
                let edited =
                    call.query.contains("overwrite")
                    ? nil : old.map { entry.flagFields(differingFrom: $0.entry) }
                for field in (edited ?? Flag.Field.inOrder) + base.proposed.keys {
                    // A proposed value that a schedule holds back is still to be written.
                    let isHeldBack = answer.body["drift"].items.contains {
                        $0["subject"].text == id.key && $0["cause"] == "scheduled"
                            && $0["fields"].items.contains(.string(field.rawValue))
                    }
                    guard !isHeldBack else { continue }
                    base.proposed[field] = answer.body["state"] == "proposed" ? set : nil
                }
            }
            self.bases[id] = base
        }
    }
}

extension Value {
    /// The fields in which two entries of a file differ.
    func flagFields(differingFrom other: Value) -> [Flag.Field] {
        Flag.Field.inOrder.filter { self[$0.rawValue] != other[$0.rawValue] }
    }
}

extension Call {
    /// Whether it applies the file of a named source.
    var hasSource: Bool { self.query.contains { $0.hasPrefix("source_name=") } }
}
