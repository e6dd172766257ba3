internal import BanderaReleases
package import FlagStore
package import Flags
internal import Merging

/// Reminders of the waiting switches that will do the opposite of a request, even of one that changes nothing.
extension FlagStore {
    /// One for each waiting switch that reverses what a version of a flag says about an ID or a group.
    ///
    /// - Parameter named: the conditions that the request is about; `nil` for all.
    package func reversals(
        of flag: Flag,
        in place: EnvironmentID,
        among named: [[Clause]]? = nil,
        show: (Timestamp) -> Phrase
    ) -> [Revision: Phrase] {
        let object = ChangedObject(.flag, flag.key.rawValue, in: place.environment)
        lazy var shares = FlagShares(flag)
        lazy var keys = named.map { Set($0.map(\.key)) }
        var warnings: [Revision: Phrase] = [:]
        for set in self.changeSets(changing: object, of: place.organization) {
            let reversed = set.intent?.conditions(opposing: shares).filter {
                keys?.contains($0.key) != false
            }
            guard let reversed, !reversed.isEmpty else { continue }
            warnings[set.id] = set.reminder(for: reversed, of: flag.key, show: show)
        }
        return warnings
    }
}

extension SwitchIntent {
    /// Those of its conditions for which a flag states the opposite.
    func conditions(opposing shares: FlagShares) -> [[Clause]] {
        self.conditions.filter { self.isOn ? shares.excepts($0) : shares.share(of: $0) > .none }
    }
}

extension ChangeSet {
    /// The sentence that its switch will still run for some IDs or groups.
    func reminder(
        for conditions: [[Clause]],
        of flag: FlagKey,
        show: (Timestamp) -> Phrase
    ) -> Phrase {
        let whom = conditions.shortList {
            TextRules.abridged(
                $0.listedField == nil ? $0.text : $0[0].texts.joined(separator: ", ")
            )
        }
        let on: Phrase =
            self.intent?.removesException == true ? .stillEndsException : .stillTurnsOnFor
        let sentence: Phrase = self.intent?.isOn == true ? on : .stillTurnsOffFor
        let reminder = sentence(self.name(show: show), flag, whom, Phrase.cancelCommand(self.id))
        guard let at = self.at, let lists = self.intent?.lists,
            lists.reduce(0, { $0 + $1.ids.count }) > conditions.count
        else { return reminder }
        return .hasOtherIDs(reminder, at.rfc3339)
    }
}

extension Phrase {
    fileprivate static let stillTurnsOnFor = Phrase(
        en: "flag {1} will still be turned on for {2} by {0}; to stop it: {3}",
        es: "{0}, aún encenderá el flag {1} para {2}; para detenerlo: {3}"
    )
    fileprivate static let hasOtherIDs = Phrase(
        en:
            "{0}; it has other IDs too: to keep those, schedule your change for the same time instead (--at {1})",
        es:
            "{0}; también tiene otros ID: para conservarlos, mejor programa tu cambio para la misma hora (--at {1})"
    )
    fileprivate static let stillEndsException = Phrase(
        en: "the exception of flag {1} for {2} will still be ended by {0}; to stop it: {3}",
        es: "{0}, aún terminará la excepción del flag {1} para {2}; para detenerlo: {3}"
    )
    fileprivate static let stillTurnsOffFor = Phrase(
        en: "flag {1} will still be turned off for {2} by {0}; to stop it: {3}",
        es: "{0}, aún apagará el flag {1} para {2}; para detenerlo: {3}"
    )
}
