package import BanderaClientProtocol
internal import Flags

extension [ObjectChange] {
    /// The differences in requests of about some bytes each.
    ///
    /// A node compares the segments of an environment with the flags that name any, so these stay together up to four times that size.
    package func batches(of bytes: Int) -> [[ObjectChange]] {
        let places = Set(self.filter { $0.object.kind == .segment }.map(\.environment))
        var (related, others): ([String: [ObjectChange]], [[ObjectChange]]) = ([:], [])
        for change in self {
            if places.contains(change.environment), change.concernsSegments {
                related[change.environment, default: []].append(change)
            } else {
                others.append([change])
            }
        }
        var batches: [[ObjectChange]] = []
        var size = Int.max
        for group in related.sorted(by: { $0.key < $1.key }).map(\.value) + others {
            for (index, change) in group.enumerated() {
                if size >= (index == 0 ? bytes : 4 * bytes) {
                    batches.append([])
                    size = 0
                }
                batches[batches.count - 1].append(change)
                size += change.before.json.utf8.count + change.after.json.utf8.count
            }
        }
        return batches
    }
}

extension ObjectChange {
    fileprivate var concernsSegments: Bool {
        guard self.object.kind == .flag else { return self.object.kind == .segment }
        return [self.before, self.after].contains {
            (try? FlagDefinition(document: $0))?.targeting.segmentKeys.isEmpty == false
        }
    }
}
