package import Flags

extension FlagReferences {
    /// Collects a flag's references from the stored scans of its environment.
    package init(to flag: Flag, in scans: [CodeScan]) {
        self.init(key: flag.key, outdatedScans: 0, repositories: [])
        var room = CodeScanLimits.listedLocationsMax
        for scan in scans {
            let matches = scan.matches(of: flag.key)
            guard matches != nil || flag.createdRevision <= scan.keysRevision else {
                self.outdatedScans += 1
                continue
            }
            self.count = UInt32(clamping: UInt64(self.count ?? 0) + UInt64(matches?.count ?? 0))
            guard let matches, matches.count > 0 else { continue }
            let locations = Array(matches.locations.prefix(room))
            room -= locations.count
            self.repositories.append(
                RepositoryReferences(
                    repository: scan.repository,
                    commit: scan.commit,
                    count: matches.count,
                    locations: locations
                )
            )
        }
    }
}

extension CodeScan {

    /// A binary search: the flags of a stored scan are sorted.
    fileprivate func matches(of key: FlagKey) -> KeyMatches? {
        var low = 0
        var high = self.flags.count
        while low < high {
            let middle = (low + high) / 2
            if self.flags[middle].key < key { low = middle + 1 } else { high = middle }
        }
        return low < self.flags.count && self.flags[low].key == key ? self.flags[low] : nil
    }
}
