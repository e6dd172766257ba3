package import Flags

extension FlagStore {
    /// The first flag that has a flag as a prerequisite; archived flags do not count.
    package func firstDependent(of key: FlagKey, in environment: EnvironmentID) -> FlagKey? {
        self.states[environment]?.dependents.firstUser(of: key)
    }

    /// The flags that some changes can have made something else for somebody, sorted.
    ///
    /// Those that changed, and those that depend on them by prerequisites or segments, directly or
    /// not.
    package func flags(
        affectedBy changes: [Change],
        in environment: EnvironmentID
    ) -> [FlagKey] {
        let changed: [SegmentUser] = changes.map { change in
            switch change.item {
            case .flag(let flag): .flag(flag.key.rawValue)
            case .segment(let segment): .segment(segment.key)
            case .segmentRemoved(let key): .segment(key)
            }
        }
        return self.flags(reachedFrom: changed, in: environment)
    }

    /// The flags among `changed`, and those that depend on any of it, sorted.
    package func flags(
        reachedFrom changed: [SegmentUser],
        in environment: EnvironmentID
    ) -> [FlagKey] {
        let indexes = self.states.read(environment) { ($0.dependents, $0.segmentUsers) }
        guard let (dependents, segmentUsers) = indexes else { return [] }
        var reached = IndexedSet(changed)
        var keys: [FlagKey] = []
        var next = 0
        // Ends: nothing is inserted twice.
        while next < reached.elements.count {
            switch reached.elements[next] {
            case .flag(let name):
                let key = FlagKey(name)
                keys.append(key)
                for user in dependents.users(of: key) { reached.insert(.flag(user.rawValue)) }
            case .segment(let key):
                for user in segmentUsers.users(of: key) { reached.insert(user) }
            }
            next += 1
        }
        return keys.sorted()
    }

    /// Whether a flag that is no draft asks for a segment, directly or through other segments: then
    /// the segment decides what users get.
    package func isServed(segment key: String, in environment: EnvironmentID) -> Bool {
        self.hasUser(ofSegment: key, in: environment) { _, status in
            status != nil && status != .draft
        }
    }

    /// Tests the flags and segments that use a segment, directly or through other segments, until one passes.
    ///
    /// - Parameter test: gets a user's key, and its status if it is a flag.
    func hasUser(
        ofSegment key: String,
        in environment: EnvironmentID,
        where test: (String, FlagStatus?) -> Bool
    ) -> Bool {
        guard let state = self.states[environment] else { return false }
        var reached: Set<String> = [key]
        var open = [key]
        // Ends: nothing is followed twice.
        while let next = open.popLast() {
            for user in state.segmentUsers.users(of: next) {
                switch user {
                case .flag(let key):
                    guard let flag = state.flags[FlagKey(key)]?.flag else { continue }
                    if test(key, flag.status) { return true }
                case .segment(let key):
                    guard reached.insert(key).inserted else { continue }
                    if test(key, nil) { return true }
                    open.append(key)
                }
            }
        }
        return false
    }
}
