package import Flags

/// Idempotency keys: a write leaves a receipt in its own log entry, and no second write has the same key.
extension FlagStore {
    /// The receipt of a key; `nil` if no write has used it, or if it has ended.
    ///
    /// - Parameter organization: that of the caller; empty for the platform.
    package func receipt(_ key: String, of organization: String) -> Receipt? {
        self.resource(Receipt.kind, key, of: organization).flatMap { Receipt($0) }
    }

    /// Applies a command of the log: ends old receipts, and keeps one if the command has a key and is done.
    ///
    /// - Parameters:
    ///   - key: the hash of the caller and their idempotency key; empty without one.
    ///   - note: as in `Receipt`.
    package mutating func apply(
        _ command: Command,
        stamp: CommandStamp,
        key: String,
        note: String
    ) -> Applied {
        let owner = stamp.authority.organization
        let hasKey = !key.isEmpty && self.rules.keepsReceipts
        if hasKey, self.resource(Receipt.kind, key, of: owner) != nil {
            // The node that took the write finds the receipt, and answers with that instead.
            self.skip(to: stamp.revision)
            return Applied(
                outcome: .refused(Refusal(code: .alreadyExists, message: .idempotencyKeyTaken)),
                isDuplicate: true,
                effects: [],
                session: nil,
                expiredSessions: [],
                time: self.time
            )
        }
        let applied = self.apply(command, stamp: stamp)
        var effects = self.endOldReceipts()
        if hasKey, case .done(let result) = applied.outcome,
            owner.isEmpty || self.organization(owner) != nil
        {
            let set = self.submittedSet(result, by: command)
            let receipt = Receipt(note: note, result: result, changeSet: set, time: self.time)
            var resource = Resource(kind: Receipt.kind, name: key, unrecorded: receipt.document)
            resource.organization = owner
            resource.revision = stamp.revision
            effects.append(self.keep(resource))
            effects += self.endExcessReceipts(of: owner)
        }
        guard !effects.isEmpty else { return applied }
        return Applied(
            outcome: applied.outcome,
            isDuplicate: applied.isDuplicate,
            effects: applied.effects + effects,
            session: applied.session,
            expiredSessions: applied.expiredSessions,
            time: applied.time
        )
    }

    private func submittedSet(_ id: Revision, by command: Command) -> ChangeSet? {
        guard case .tenancy(let tenancy) = command,
            case .submitChanges(let submission) = tenancy.kind,
            var set = self.changeSet(id, of: submission.organization)?.set
        else { return nil }
        (set.reason, set.environments, set.flags, set.counts) = ("", [], [], [])
        (set.listCounts, set.segments) = ([], [])
        return set
    }

    /// Ends receipts from the oldest on, up to the limit of one command; the rest end later.
    private mutating func endOldReceipts() -> [Effect] {
        var effects: [Effect] = []
        while effects.count < FlagStoreLimits.receiptsEndedPerCommandMax,
            let oldest = self.receipts.oldest,
            // One from the future is of a time that was corrected.
            self.time.milliseconds(since: oldest.time).magnitude
                >= FlagStoreLimits.receiptMilliseconds,
            let effect = self.endReceipt(oldest)
        {
            effects.append(effect)
        }
        return effects
    }

    /// Nobody takes the room of another organization: whoever has too many ends their own.
    private mutating func endExcessReceipts(of organization: String) -> [Effect] {
        var effects: [Effect] = []
        while let share = self.receipts.share(of: organization),
            share.count > self.limits.receiptsPerOrganizationMax
                || share.bytes > self.limits.receiptBytesPerOrganizationMax,
            let oldest = share.entries.first, let effect = self.endReceipt(oldest)
        {
            effects.append(effect)
        }
        return effects
    }

    private mutating func endReceipt(_ entry: ReceiptOrder.Entry) -> Effect? {
        guard let resource = self.resource(Receipt.kind, entry.key, of: entry.organization) else {
            return nil
        }
        return self.remove(resource)
    }
}
