internal import BanderaReleases
internal import Flags
package import Merging

extension RankedRow {
    /// Whether it is a rule without a name that turns the flag off for a group.
    package var stopsGroup: Bool {
        guard self.isStop, let rule = self.own?.rule else { return false }
        return !rule.clauses.isEmpty && !rule.isNamed
    }

    /// Whether it is such a rule, and yields to no other group.
    package var isException: Bool { self.stopsGroup && self.own?.yieldsTo.isEmpty == true }
}
