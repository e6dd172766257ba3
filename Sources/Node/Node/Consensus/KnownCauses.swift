/// What went wrong since all was last well, so that each cause is logged once.
package struct KnownCauses {
    private var causes: Set<String> = []

    package init() {}

    package var isEmpty: Bool { self.causes.isEmpty }

    /// Notes a cause; returns whether it is to be logged.
    package mutating func isNews(_ cause: String) -> Bool {
        guard self.causes.count < NodeLimits.causesLoggedMax else { return false }
        return self.causes.insert(cause).inserted
    }

    /// All is well: the same causes are news from now on.
    package mutating func clear() { self.causes = [] }
}
