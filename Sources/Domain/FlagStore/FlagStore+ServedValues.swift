package import Flags

extension FlagStore {
    /// Whether a change of a flag can give somebody another value, and so needs the right to release, and approvals.
    package func changesServedValues(_ row: HistoryRow) -> Bool {
        row.after.changesWhatUsersGet(since: row.before)
            || row.after.changesValueOfDraft(since: row.before, under: self.rules)
    }
}

extension Flag {
    /// Whether a draft gives servers another value than before: they get its off value.
    ///
    /// The default in the code is taken to be `false` for a Boolean, and the off value of any other new flag.
    func changesValueOfDraft(since before: Flag?, under rules: FormatRules) -> Bool {
        guard self.status == .draft, rules.guardsValuesOfDrafts else { return false }
        guard let before else { return self.valueWhileOff == true }
        return before.valueWhileOff != self.valueWhileOff
            || before.definition.servedType != self.definition.servedType
    }

    private var valueWhileOff: Value {
        self.isArchived ? false : self.variation(named: self.offVariation)?.value ?? false
    }
}
