extension Array {
    /// Leaves out ever smaller runs of a failing script, until no step before the last can be left out.
    ///
    /// - Parameter failing: returns a script up to its failure, or `nil` if it passes.
    package func shrunk(_ failing: (Self) throws -> Self?) rethrows -> Self {
        var best = self
        var size = best.count
        var hasShrunk = true
        while size > 1 || hasShrunk {
            size = Swift.max(1, size / 3)
            hasShrunk = false
            var end = best.count - 1
            while end > 0 {
                var shorter = best
                shorter.removeSubrange(Swift.max(0, end - size)..<end)
                if let failed = try failing(shorter) {
                    best = failed
                    hasShrunk = true
                }
                end = Swift.min(end - size, best.count - 1)
            }
        }
        return best
    }
}
