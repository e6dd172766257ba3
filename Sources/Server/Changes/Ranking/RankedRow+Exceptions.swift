internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The exceptions of the switch among the rows of a flag.
extension RankedRow {
    /// Whether it is a rule that turns the flag off, and that a person has named.
    var isNamedStop: Bool {
        guard self.isStop, !self.isMoved, let rule = self.own?.rule else { return false }
        return rule.isNamed && !rule.isRearranged && !rule.isRolloutFallback
    }

    /// Whether it is an exception, or a target that is off.
    var turnsOff: Bool { self.isException || self.form == .target && self.share == .none }

    /// The row for messages.
    var decider: Decider? { self.list.map(Decider.target) ?? self.own.map { .rule($0.rule) } }
}

extension [RankedRow] {
    /// The same rows for messages.
    func recipientRows(of flag: Flag) -> [RecipientRow] {
        self.compactMap(\.decider).compactMap { RecipientRow($0, of: flag) }
    }
}
