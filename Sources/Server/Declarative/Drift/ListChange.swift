internal import Flags

/// What the files of a named source do to one list.
struct ListChange: Sendable {
    /// The list in the last files, and in these.
    let last: ListDigest
    let file: [Value]
    /// The list in the cluster, without the files and with them.
    let before: [Value]
    var after: [Value]

    /// The keys of the elements that the files have changed.
    var edited: Set<String> {
        ListDigest.keys(differing: self.last.entries, ListDigest(of: self.file).entries)
    }

    /// The list that a schedule states afterwards, and whether the files have changed an element that it changes.
    ///
    /// - Parameter isEdited: whether they have changed an element in another field.
    func carried(
        into stated: [Value],
        isEdited: (ListElement) -> Bool
    ) -> (list: [Value], isOverruled: Bool) {
        let (own, old) = (ListElement.all(in: stated), ListElement.all(in: self.before))
        let touched = self.edited.union((own + old).filter(isEdited).map(\.key))
        let scheduled = own.keys(differingFrom: old)
        guard !scheduled.isSubset(of: touched) else { return (self.after, !scheduled.isEmpty) }
        let merged = own.merged(
            with: ListElement.all(in: self.after),
            since: old,
            yielding: touched
        )
        return (ListElement.list(of: merged), !scheduled.isDisjoint(with: touched))
    }
}
