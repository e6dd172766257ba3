internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Spreadsheets

extension [Effect] {
    /// Names the new users and companies whose IDs a spreadsheet seems to have changed; a file with them is refused.
    func numberWarnings(since before: FlagStore) -> [Phrase] {
        var ids: Set<Value> = []
        func add(_ new: [String], of field: String, lackingIn old: @autoclosure () -> [String]) {
            guard [Flag.targetingKeyName, "company"].contains(field) else { return }
            let found = new.filter(SheetValue.isChangedNumber)
            if !found.isEmpty {
                ids.formUnion(IDSet(found).values.subtracting(IDSet(old()).values))
            }
        }
        for effect in self {
            if case .segment(let place, let segment) = effect {
                let new = segment.definition
                add(
                    new.included,
                    of: new.field,
                    lackingIn: before.segment(place, new.key)?.definition.included ?? []
                )
            } else if case .flag(let row) = effect,
                row.before?.targeting.targets != row.after.targeting.targets
            {
                for list in row.after.targeting.targets {
                    add(
                        list.values,
                        of: list.field,
                        lackingIn: row.before?.targeting.targets.flatMap(\.values) ?? []
                    )
                }
            }
        }
        return ids.names.map { [.idsLookFormatted($0)] } ?? []
    }
}
