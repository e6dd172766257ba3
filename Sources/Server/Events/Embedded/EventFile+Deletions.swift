package import Flags

/// Rows that must leave an engine; it stays due until the engine is seen without them.
package struct Deletion: Hashable, Sendable {
    enum Kind: Hashable {
        case erased(ErasedEvents, after: Int64, through: Int64)
        case expired(before: Int64)
        case ended
    }

    package let stream: UInt64
    let kind: Kind
    /// False if it runs ahead of others, or if a delivery that is under way can bring such rows back.
    var isFinal = true
}

extension EventFile {
    /// The deletions that are due, erasures first.
    ///
    /// Each follows the same deletion in the file, so that no later delivery undoes it.
    package func deletions(_ policies: EventPolicies, now: Timestamp) -> [Deletion] {
        var (urgent, routine) = ([Deletion](), [Deletion]())
        for (id, account) in self.accounts {
            let (delivering, checked) = (
                self.upkeep.delivering[id], self.upkeep.checkedErasures[id] ?? 0
            )
            if policies.hasEnded(id, account), account.bytes <= 0 {
                urgent.append(Deletion(stream: id, kind: .ended, isFinal: delivering == nil))
            } else if let (events, revision) = policies.erasures(
                of: id,
                after: checked
            ) {
                let kind = Deletion.Kind.erased(
                    events,
                    after: checked,
                    through: revision
                )
                urgent.append(
                    Deletion(
                        stream: id,
                        kind: kind,
                        isFinal: revision <= delivering ?? account.erased
                    )
                )
                // The latest ones do not wait until the old ones are checked again, which needs all servers.
                if let newest = policies.erasures[id]?.last?.revision.rawValue,
                    newest > max(revision, account.erasedInEngine),
                    let latest = try? policies.hidden(in: id, after: .max)
                {
                    urgent.insert(
                        Deletion(
                            stream: id,
                            kind: .erased(latest, after: 0, through: 0),
                            isFinal: false
                        ),
                        at: urgent.count - 1
                    )
                }
            }
            // Once a day, because ClickHouse rewrites parts for it. Queries omit expired rows at once.
            guard let oldest = policies.streams[id]?.oldest(at: now).milliseconds else { continue }
            let start = oldest - oldest % EventLimits.day
            if self.upkeep.expiredInEngine[id] != start {
                routine.append(Deletion(stream: id, kind: .expired(before: start)))
            }
        }
        return urgent + routine
    }

    /// Records that the engine was seen without the rows, and tells whether that ends the deletion.
    @discardableResult
    package func finish(_ deletion: Deletion) throws -> Bool {
        guard deletion.isFinal else { return false }
        let stream = deletion.stream
        switch deletion.kind {
        case .erased(_, let start, let end):
            guard self.upkeep.checkedErasures[stream] ?? 0 == start else { break }
            self.upkeep.checkedErasures[stream] = end
            guard var account = self.accounts[stream], account.erasedInEngine < end else { break }
            account.erasedInEngine = end
            self.update(stream, to: account)
        case .expired(let start):
            // A backup may have been restored unnoticed since the day before.
            if self.upkeep.expiredInEngine.updateValue(start, forKey: stream) != nil {
                self.upkeep.checkedErasures[stream] = nil
            }
        case .ended: try self.transaction { try self.forget(stream) }
        }
        return true
    }

    /// Makes all deletions due again: a restored backup brings their rows back.
    package func repeatDeletions() {
        (self.upkeep.checkedErasures, self.upkeep.expiredInEngine) = ([:], [:])
        self.upkeep.needsSweep = true
    }

    /// Whether the engine may have ended streams again since the last call.
    package func takeSweep() -> Bool { exchange(&self.upkeep.needsSweep, with: false) }

    /// The erased events that a query of the engine must hide.
    package func hidden(
        in stream: UInt64,
        _ policies: EventPolicies
    ) -> Result<ErasedEvents, EventError> {
        Result { () throws(EventError) in
            // Too many for a query, during a routine check: those that were once seen gone need not be hidden.
            if let all = try? policies.hidden(
                in: stream,
                after: self.upkeep.checkedErasures[stream] ?? 0
            ) {
                return all
            }
            return try policies.hidden(
                in: stream,
                after: self.accounts[stream]?.erasedInEngine ?? 0
            )
        }
    }
}
