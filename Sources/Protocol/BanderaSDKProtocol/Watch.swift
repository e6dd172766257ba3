package import BanderaWire
package import Flags

/// What a watch delivers.
package enum WatchEvent: Hashable, Sendable {
    /// A part of the whole environment, which replaces what the client has.
    case snapshot(Snapshot)
    case changes(Changes)
    /// Nothing of this environment changed up to here.
    case bookmark(revision: Revision)
    /// The client fell too far behind; a snapshot follows.
    case resync(reason: String)
    /// What flags are for the watch's context, when any of that changed.
    case values(Values)

    /// What the event tells is as of this revision; `nil` for a resync.
    package var revision: Revision? {
        switch self {
        case .snapshot(let part): part.revision
        case .changes(let changes): changes.revision
        case .bookmark(let revision): revision
        case .resync: nil
        case .values(let values): values.revision
        }
    }
}

extension WatchEvent: WireMessage {
    package func build(in arena: Arena) -> BuiltMessage {
        WatchMessage(event: self).build(in: arena)
    }

    package static func decode(
        _ bytes: UnsafeRawBufferPointer,
        using arena: Arena
    ) throws(WireError) -> WatchEvent {
        try WatchMessage.decode(bytes, using: arena).event
    }
}

extension WatchEvent.Changes {
    /// Refuses changes out of order: a watcher relies on it to miss and repeat nothing.
    func check() throws(WireError) {
        var last = Revision.zero
        for change in self.changes {
            guard change.revision > last else {
                throw WireError(
                    code: .outOfRange,
                    message: "change \(change.revision) after \(last)"
                )
            }
            last = change.revision
        }
        guard last == self.revision else {
            throw WireError(code: .outOfRange, message: "changes to \(last) said \(self.revision)")
        }
    }
}

extension WatchEvent {
    /// The revision that a client has reached after the event; `nil` if further parts follow.
    package var reached: Revision? {
        switch self {
        case .snapshot(let part): part.isLast ? part.revision : nil
        case .changes(let changes): changes.isPartial ? nil : changes.revision
        case .values(let values): values.isPartial ? nil : values.revision
        case .bookmark(let revision): revision
        case .resync: nil
        }
    }
}
