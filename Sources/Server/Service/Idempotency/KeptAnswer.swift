internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
package import Flags

/// The answer to a write, which the receipt of an idempotency key keeps.
protocol KeptAnswer: WireMessage {
    /// The answer without its secrets, and short enough to keep.
    var kept: Self { get }

    /// Adds what only the commit has decided.
    mutating func complete(from receipt: Receipt)
}

extension KeptAnswer {
    static func replaying(_ bytes: [UInt8], of receipt: Receipt) throws(WireError) -> Self {
        var answer = try Self.decode(bytes)
        answer.complete(from: receipt)
        return answer
    }
}

extension WriteResponse: KeptAnswer {
    var kept: WriteResponse {
        var room = AnswerRoom()
        var kept = self
        kept.warnings = room.take(warnings: self.warnings)
        kept.effects = room.take(effects: self.effects)
        kept.warnings += room.notices
        return kept
    }

    mutating func complete(from receipt: Receipt) {
        self.revision = receipt.result
        self.isReplayed = true
    }
}

/// Kept as `PreparedChangeSet.pendingAnswer`.
extension ChangeResponse: KeptAnswer {
    var kept: ChangeResponse {
        var room = AnswerRoom()
        var kept = self
        kept.subject = room.take([self.subject]) { $0.utf8.count }.first ?? ""
        kept.warnings = room.take(warnings: self.warnings)
        kept.rights = room.take(self.rights) { $0.environment.utf8.count + 48 }
        kept.effects = room.take(effects: self.effects)
        kept.drift = room.take(self.drift) {
            ChangeResponse(revision: .zero, state: "", drift: [$0]).encode().count
        }
        kept.changes = room.take(self.changes) {
            ChangeResponse(revision: .zero, state: "", changes: [$0]).encode().count
        }
        kept.warnings += room.notices
        return kept
    }

    mutating func complete(from receipt: Receipt) {
        self.commit(as: receipt.result, receipt.changeSet)
    }
}

extension InviteResponse: KeptAnswer {
    var kept: InviteResponse {
        var kept = self
        kept.path = ""
        return kept
    }

    mutating func complete(from receipt: Receipt) {
        self.revision = receipt.result
        self.warnings = [Phrase.linkNotKept.english]
    }
}

extension WithdrawInvitationResponse: KeptAnswer {
    var kept: WithdrawInvitationResponse { self }

    mutating func complete(from receipt: Receipt) { self.revision = receipt.result }
}

/// Cuts the lists of an answer where its room ends.
private struct AnswerRoom {
    private var bytes = ServiceLimits.keptAnswerBytesMax
    private var isCut = false

    /// The warning that a list was cut, if one was.
    var notices: [String] { self.isCut ? [Phrase.answerShortened.english] : [] }

    mutating func take<Item>(_ items: [Item], size: (Item) -> Int) -> [Item] {
        var taken: [Item] = []
        for item in items {
            // With the tags and lengths around it.
            let needed = size(item) + 16
            guard needed <= self.bytes else { break }
            self.bytes -= needed
            taken.append(item)
        }
        if taken.count < items.count { self.isCut = true }
        return taken
    }

    mutating func take(warnings: [String]) -> [String] {
        // The decoder refuses a message with a longer text in a list.
        let readable = warnings.filter { $0.utf8.count <= ClientProtocolLimits.textBytesMax }
        if readable.count < warnings.count { self.isCut = true }
        return self.take(readable) { $0.utf8.count }
    }

    mutating func take(effects: [UserEffect]) -> [UserEffect] {
        self.take(effects) { $0.kind.utf8.count + $0.flag.utf8.count + $0.message.utf8.count }
    }
}

extension ChangeResponse {
    /// Completes a pending answer with the result of its last entry.
    package mutating func commit(as result: Revision, _ set: ChangeSet?) {
        guard let set else {
            // Somebody else made the same changes after the plan.
            self = ChangeResponse(revision: result, state: Self.unchanged)
            return
        }
        self.isRepeated = result <= self.revision
        self.complete(with: set)
        for index in self.changes.indices {
            let part = self.changes[index].revision.rawValue
            self.changes[index].revision =
                set.state == .applied ? Revision(set.firstRevision.rawValue + part) : .zero
        }
    }

    package mutating func complete(with set: ChangeSet) {
        self.id = set.id
        self.revision = set.revision
        self.state = set.state.rawValue
        self.at = set.at
    }
}
