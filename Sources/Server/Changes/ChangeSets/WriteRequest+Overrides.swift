internal import BanderaClientProtocol
internal import Flags

extension [WriteRequest] {
    /// Shorter runs stay apart, so that the history has a row for each override.
    private static let combinedMin = 4

    /// The writes, with each long run of changes to one flag's overrides as one write, and the number that each stands for.
    ///
    /// Every change of a flag costs time and a row of history in proportion to all its overrides.
    func combiningOverrides() -> [(write: WriteRequest, count: Int)] {
        var (writes, start): ([(WriteRequest, Int)], Int) = ([], 0)
        while start < self.count {
            var write = self[start]
            var run = OverrideRun()
            // The first write's base is checked; after it, the flag's revision is the set's own.
            let count = self[start...].prefix { run.take($0.command) }.count
            guard count >= Self.combinedMin, let (environment, key) = run.flag else {
                writes.append((write, 1))
                start += 1
                continue
            }
            let kind = TenancyCommand.Kind.changeOverrides(
                environment,
                key,
                removed: run.removed,
                set: run.set
            )
            write.command = .tenancy(TenancyCommand(kind: kind))
            writes.append((write, count))
            start += count
        }
        return writes
    }
}

/// Changes of different overrides of one flag.
private struct OverrideRun {
    private(set) var flag: (EnvironmentID, FlagKey)?
    private(set) var removed: [Override] = []
    private(set) var set: [Override] = []
    private var places: Set<[String]> = []

    /// Adds a command if it belongs to the run.
    mutating func take(_ command: Command) -> Bool {
        switch command {
        case .setOverride(let environment, let key, let override)
        where self.admits(override.level, override.subject, of: (environment, key)):
            self.set.append(override)
        case .removeOverride(let environment, let key, let level, let subject)
        where self.admits(level, subject, of: (environment, key)):
            self.removed.append(Override(level: level, subject: subject, variation: ""))
        default: return false
        }
        return true
    }

    private mutating func admits(
        _ level: OverrideLevel,
        _ subject: String,
        of flag: (EnvironmentID, FlagKey)
    ) -> Bool {
        guard self.flag ?? flag == flag else { return false }
        self.flag = flag
        return self.places.insert([level.rawValue, subject]).inserted
    }
}
