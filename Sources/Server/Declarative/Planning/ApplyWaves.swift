internal import Flags

extension [ApplyStep] {
    /// The steps in groups that are made one after the other, as indices.
    ///
    /// The steps of a group do not concern each other, so that they can be made at the same time. All
    /// others keep their order: an object that refers to another one before or after its change.
    package var waves: [[Int]] {
        var waves: [[Int]] = []
        /// The waves of the steps on an object, and of the last step that refers to one.
        var changed: [String: Int] = [:]
        var referred: [String: Int] = [:]
        for (index, step) in self.enumerated() {
            let own = [step.fullName] + step.claims
            let earlier =
                own.flatMap { [changed[$0], referred[$0]] }
                + (step.needs + step.referred).map { changed[$0] }
            let wave = earlier.compactMap { $0.map { $0 + 1 } }.max() ?? 0
            for name in own { changed[name] = wave }
            for name in step.needs + step.referred {
                referred[name] = Swift.max(referred[name] ?? 0, wave)
            }
            if wave == waves.count { waves.append([]) }
            waves[wave].append(index)
        }
        return waves
    }
}
