internal import Advice
internal import BanderaReleases
internal import Flags

/// The words for a change of a flag, whose recorded action names only one of the fields that it changed.
struct FlagChangeWords: PanelView {
    let context: PanelContext
    let action: String
    let before: Value
    let after: Value
    /// Both states as flags, as far as they are known.
    let flags: (before: Flag, after: Flag)?

    private static let recipientFields = Set(
        [Flag.Field.rollout, .plans, .roles, .companies, .regions, .rules, .targets, .overrides]
            .map(\.rawValue)
    )

    /// The words before the flag's key, and those after it.
    var words: (verb: String, fields: String) {
        let (old, new) = (self.before.fields, self.after.fields)
        let changed = Set(old.keys).union(new.keys).subtracting(DifferenceView.unsaid)
            .filter { old[$0] != new[$0] }
        let recorded = AuditWords.verb(self.action, kind: "flag")
        let verb = self.say(recorded.english, recorded.spanish)
        if changed.isSubset(of: Self.recipientFields), let switched = self.switched {
            return switched
        }
        switch HistoryAction(rawValue: self.action) {
        case .update where changed.isEmpty && old["phase"] != new["phase"]:
            return (self.say("changed the guardrails of", "cambió los guardrails de"), "")
        case .rolloutUpdate where changed.count > 1, .update:
            return (self.say("changed", "cambió"), self.list(changed))
        case .enable, .disable, .pause, .resume:
            let others = changed.subtracting(["enabled", "status"])
            return (verb, self.list(others, after: self.say("also changed ", "también cambió ")))
        case .overrideSet, .overrideRemove: return (self.overrides ?? verb, "")
        default: return (verb, "")
        }
    }

    /// The words for the groups or the exceptions that the flag gains or the exceptions that it loses, if they are its whole change.
    private var switched: (verb: String, fields: String)? {
        guard var before = self.flags?.before, let after = self.flags?.after,
            [.update, .rolloutUpdate, .overrideSet].contains(HistoryAction(rawValue: self.action)),
            before.targeting != after.targeting
        else { return nil }
        // An override that becomes a rule has left in the row before.
        before.targeting.overrides += Set(after.movedOverrides).subtracting(before.allOverrides)
        before.targeting.overrides.sort { $0.precedes($1) }
        if let ended = after.exceptions(endedSince: before) {
            let who = ended.phrase(names: self.flagWords.names).text(in: self.format.language)
            return (
                self.say("removed the exception of", "quitó la excepción de"),
                self.say(" for \(who)", " para \(who)")
            )
        }
        guard let rows = after.recipientRows(since: before)?.map(\.row),
            rows.allSatisfy({ $0.variation == nil && $0.origin != .lock })
        else { return nil }
        let who = rows.phrase(names: self.flagWords.names).text(in: self.format.language)
        return (
            rows[0].isException
                ? self.say("turned off", "apagó") : self.say("turned on", "encendió"),
            self.say(" for \(who)", " para \(who)")
        )
    }

    /// The verb for a change of several overrides; `nil` for one.
    private var overrides: String? {
        let lists = [self.before, self.after].map { document -> Set<Value> in
            guard case .array(let elements)? = document.fields["overrides"] else { return [] }
            return Set(elements)
        }
        let (removed, added) = (lists[0].subtracting(lists[1]), lists[1].subtracting(lists[0]))
        guard max(removed.count, added.count) > 1 else { return nil }
        let number = self.format.whole(max(removed.count, added.count))
        if removed.isEmpty {
            return self.say("set \(number) overrides of", "definió \(number) overrides de")
        }
        return added.isEmpty
            ? self.say("removed \(number) overrides of", "quitó \(number) overrides de")
            : self.say("changed several overrides of", "cambió varios overrides de")
    }

    private func list(_ fields: Set<String>, after lead: String = "") -> String {
        let labels = fields.sorted().compactMap { ClusterText.label($0, in: self.format.language) }
        return labels.isEmpty ? "" : " (\(lead)\(self.flagWords.some(labels, max: 4)))"
    }
}
