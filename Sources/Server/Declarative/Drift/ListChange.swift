internal import Flags
internal import Merging

/// What the files of a named source do to one list.
struct ListChange: Sendable {
    /// The list in the last files, and in these.
    let last: ListDigest
    let file: [Value]
    /// The list in the cluster, without the files and with them.
    let before: [Value]
    let after: [Value]

    /// The keys of the elements that the files have changed.
    var edited: Set<String> {
        Self.keys(differing: self.last.entries, ListDigest(of: self.file).entries)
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
        let scheduled = Self.keys(
            differing: own.map { ($0.key, $0.content) },
            old.map { ($0.key, $0.content) }
        )
        guard !scheduled.isSubset(of: touched) else { return (self.after, !scheduled.isEmpty) }
        let merge = ListMerge(
            mine: own,
            theirs: ListElement.all(in: self.after),
            base: old.filter { !touched.contains($0.key) }
                + own.filter { touched.contains($0.key) },
            id: \.key
        )
        return (ListElement.list(of: merge.merged), !scheduled.isDisjoint(with: touched))
    }

    private static func keys(
        differing first: [(key: String, content: String)],
        _ second: [(key: String, content: String)]
    ) -> Set<String> {
        let sides = [first, second].map { Set($0.map { [$0.key, $0.content] }) }
        return Set(sides[0].symmetricDifference(sides[1]).map { $0[0] })
    }
}
