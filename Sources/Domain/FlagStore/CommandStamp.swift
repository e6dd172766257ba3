internal import BanderaReleases
package import Flags

/// What the log adds to a command: where it stands, when and by whom it was asked for.
package struct CommandStamp: Hashable, Sendable {
    /// A client's place in its session (dissertation §6.3).
    package struct SessionStamp: Hashable, Sendable {
        /// The revision that opened the session.
        package let id: Revision
        /// Grows by at least one with each new command; the same again for a retry.
        package let sequence: UInt64

        /// Creates a stamp.
        package init(id: Revision, sequence: UInt64) {
            self.id = id
            self.sequence = sequence
        }
    }

    /// The command's log index.
    package internal(set) var revision: Revision
    /// When the proposing node took the command in.
    package var time: Timestamp
    /// Who asked.
    package let actor: String
    /// What who asked may do: as the node knew that took the command, and from the moment on at which it is
    /// applied, as it is then.
    package internal(set) var authority: Authority
    /// The id of the token of the authority's organization that was shown; `nil` for a certificate.
    package let token: String?
    /// Why, in the words of who asked; may be empty.
    package internal(set) var reason: String
    /// The revision of the thing that the command was based on; `nil` when it does not matter.
    package internal(set) var basedOn: Revision?
    /// Whether the change is proposed, to be made when others have approved it.
    package internal(set) var isProposal: Bool
    /// `nil` for a command that is not retried.
    package let session: SessionStamp?

    /// Creates a stamp; by default of somebody who may do everything.
    package init(
        revision: Revision,
        time: Timestamp,
        actor: String,
        authority: Authority = .platform,
        token: String? = nil,
        reason: String = "",
        basedOn: Revision? = nil,
        isProposal: Bool = false,
        session: SessionStamp? = nil
    ) {
        self.revision = revision
        self.time = time
        self.actor = actor
        self.authority = authority
        self.token = token
        self.reason = reason
        self.basedOn = basedOn
        self.isProposal = isProposal
        self.session = session
    }

    /// The id of the member's token that was shown, for the history; empty for all others, and at the first
    /// format level, which does not record it.
    var memberToken = ""

    /// The number of revisions right before this one that the log has reserved for the parts of a change set.
    var reserved = 0

    /// Whether the command is part of a set that was computed from its result, such as a file or an undo.
    var isExact = false

    /// Whether the change counts as approved.
    var isApproved = false

    /// The approvals with which it runs, as far as they are recorded.
    var approvals: [Release.Approval] = []

    /// Who asked, for what takes two people.
    var principal: Principal { Principal(actor: self.actor, token: self.memberToken) }

    /// The same stamp of a command to which it does not matter what changed.
    var withoutBase: CommandStamp {
        var stamp = self
        stamp.basedOn = nil
        return stamp
    }
}
