internal import Flags

/// How the nodes decide whether a command leaves a thing as it is: from format level 2 on by bytes.
///
/// Release 591e845 takes texts for equal that only look the same, such as `é` and `e` with an accent
/// after it. While one of its nodes may judge the same command, all others do so as well.
struct Equality {
    let format: UInt32

    /// Whether texts that only look the same are two.
    var comparesBytes: Bool { self.format > FormatLevel.first }

    /// Whether both say the same.
    func holds<Item: Documented & Equatable>(_ item: Item, _ other: Item?) -> Bool {
        guard let other else { return false }
        return item == other
            || self.format == FormatLevel.first && item.document.looksLike(other.document)
    }

    /// The same without whole documents: flags change all the time, and seldom in more than one field.
    func holds(_ flag: Flag, _ other: Flag) -> Bool {
        guard self.format == FormatLevel.first else { return flag == other }
        return flag.changes(since: other).inOrder.allSatisfy {
            flag.value(of: $0).looksLike(other.value(of: $0))
        }
    }
}

extension FlagStore {
    var equality: Equality { Equality(format: self.cluster.format) }
}
