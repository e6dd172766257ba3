internal import BanderaReleases
internal import Flags
package import Merging

extension RankedRow {
    /// Whether it is a rule without a name that turns the flag off for a group.
    package var stopsGroup: Bool { self.stopsGroup(unless: \.isNamed) }

    /// Whether it is such a rule, and yields to no other group.
    package var isException: Bool { self.isException(unless: \.isNamed) }
}
