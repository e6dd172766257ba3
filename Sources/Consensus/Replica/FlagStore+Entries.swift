internal import BanderaClientProtocol
package import BanderaWire
package import FlagStore
internal import Flags
internal import PeerProtocol
package import Raft

/// A command of the log, decoded.
struct LoggedWrite: Sendable {
    let command: LogCommand
    let request: WriteRequest

    /// Decodes an entry's payload; `nil` if all nodes skip it at this format level.
    init?(_ payload: [UInt8], format: UInt32, using arena: Arena) {
        guard let command = try? LogCommand.decode(payload, using: arena),
            let request = try? WriteRequest.decode(command.request, using: arena),
            !request.isDryRun, request.format <= format
        else { return nil }
        self.command = command
        self.request = request
    }

    /// The format level that the command raises the cluster to, if it does.
    var raisedFormat: UInt32? {
        guard case .cluster(let command) = self.request.command,
            case .raiseFormat(let level, _) = command.kind
        else { return nil }
        return level
    }

    func name(at revision: Revision) -> EntryName {
        EntryName(revision: revision, command: self.request.command, actor: self.command.actor)
    }

    func stamp(at revision: Revision) -> CommandStamp {
        let (command, request) = (self.command, self.request)
        return CommandStamp(
            revision: revision,
            time: Timestamp(milliseconds: command.time),
            actor: command.actor,
            authority: command.authority,
            token: command.token.isEmpty ? nil : command.token,
            reason: request.reason,
            basedOn: request.basedOn,
            isProposal: request.isProposal,
            session: request.session == .zero
                ? nil : CommandStamp.SessionStamp(id: request.session, sequence: request.sequence)
        )
    }
}

extension FlagStore {
    /// Applies a leader's first entry, which begins an epoch from format level 2 on.
    mutating func applyNoOp(_ payload: [UInt8], at revision: Revision) -> Applied? {
        guard payload.count == 8, self.cluster.format >= FormatLevel.epochs else {
            self.skip(to: revision)
            return nil
        }
        return self.beginEpoch(payload.reversed().reduce(0) { $0 << 8 | UInt64($1) }, at: revision)
    }

    /// Applies the next entry of a stopped node's log, with the same result as a running node.
    package mutating func replay(
        _ entry: Entry,
        using arena: Arena
    ) throws(HaltReason) -> Applied? {
        guard !entry.isReservation else { return nil }
        let revision = Revision(entry.index.rawValue)
        if entry.kind == .noOp { return self.applyNoOp(entry.payload, at: revision) }
        guard entry.kind == .command,
            let write = LoggedWrite(entry.payload, format: self.cluster.format, using: arena)
        else {
            self.skip(to: revision)
            return nil
        }
        if let level = write.raisedFormat, level > FormatLevel.newest { throw .olderBuild(level) }
        return self.apply(write, at: revision)
    }

    /// Passes over the next entry of a stopped node's log, and keeps the leader from proposing it again.
    package mutating func setAside(_ entry: Entry, actor: String) -> Applied? {
        let revision = Revision(entry.index.rawValue)
        guard let write = LoggedWrite(entry.namedWrite, format: self.cluster.format, using: Arena())
        else {
            self.skip(to: revision)
            return nil
        }
        return self.setAside(
            write.request.command,
            stamp: CommandStamp(
                revision: revision,
                time: Timestamp(milliseconds: write.command.time),
                actor: actor,
                reason: "an operator set it aside, because it stopped the nodes"
            )
        )
    }

    /// Applies a command of the log.
    mutating func apply(_ write: LoggedWrite, at revision: Revision) -> Applied {
        self.apply(
            write.request.command,
            stamp: write.stamp(at: revision),
            key: write.command.key,
            note: write.command.note
        )
    }
}

extension EntryName {
    /// `nil` if the entry neither is a command nor announces one.
    package init?(_ entry: Entry) {
        guard entry.kind == .command, !entry.isReservation,
            let write = LoggedWrite(
                entry.namedWrite,
                format: FormatLevel.newest,
                using: Arena()
            )
        else { return nil }
        self = write.name(at: Revision(entry.index.rawValue))
    }
}
