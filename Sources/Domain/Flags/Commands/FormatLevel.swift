/// What nodes write to the log, to their records and to each other, and how they judge commands.
///
/// A build knows all levels up to its newest. A log entry raises the cluster's level, never before every
/// member's build knows the next one; until then commands, judgements, history rows and snapshots are
/// exactly those of the level before. So nodes of two releases never differ.
///
/// A change of any of these gets a new level: raise ``newest``, and add the new behaviour to
/// `FormatRules`.
package enum FormatLevel {
    /// Release 591e845: log format 1, record schema 2.
    package static let first: UInt32 = 1
    /// Release 05cfee8: epochs of the log, record schema 3, a replicated time that can be corrected, and
    /// certificates that can be revoked.
    package static let epochs: UInt32 = 2
    /// Release aa2d5af: record schema 4, batches of events that every node recognizes, measurements that
    /// count from a unit's first exposure, and evaluation level 2.
    package static let events: UInt32 = 3
    /// Release 5652b7f: stricter checks of authors, actors and rebased schedules.
    package static let fourth: UInt32 = 4
    /// Groups of users that follow the rollout.
    package static let fifth: UInt32 = 5
    /// The newest that this build knows.
    package static let newest = Self.fifth
    /// The last level that the leader raises without delay; later ones wait until the upgrade is finalized.
    package static let immediateMax = Self.events
}

extension Command {
    /// The commands that bring a new cluster to the newest format level.
    package static let formatRaises = (FormatLevel.first + 1...FormatLevel.newest).map {
        Command.cluster(ClusterCommand(.raiseFormat(to: $0, epoch: 1)))
    }

    /// The format level from which on nodes know the command, by the `(since)` options in `proto/`.
    ///
    /// Those of an earlier release pass over it, so at a lower level it must do nothing at all. Operators of clauses
    /// do not count: earlier releases refuse an unknown one instead of skipping the command, so validation does too.
    package var format: UInt32 { self.formatLevel }
}
