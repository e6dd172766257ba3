extension MutantTable {
    private static let fanOut = "Replica/WatchHub+FanOut.swift"
    private static let catchingUp = "Replica/WatchHub+CatchingUp.swift"
    private static let proposals = "Replica/Replica+Proposals.swift"

    static let clients: [Mutant] = [
        Mutant(
            "readsBeforeApplied",
            "A read is answered before the node has applied its read index.",
            .init(
                "Replica/PendingReads.swift",
                "if read.index > applied {",
                "if read.index > applied, !Mutation.is(.readsBeforeApplied) {"
            )
        ),
        Mutant(
            "compactsWhatLedgerLacks",
            "The log forgets entries that the record store would lose with the power.",
            .init(
                "Replica/Compactor.swift",
                "let limit = min(self.limit(applied: applied, held: held), durable)",
                """
                let limit = min(
                    self.limit(applied: applied, held: held),
                    Mutation.is(.compactsWhatLedgerLacks) ? applied : durable
                )
                """
            )
        ),
        Mutant(
            "compactsBelowSnapshot",
            "The log forgets what a follower needs after the snapshot that it is being sent.",
            .init(
                "Replica/Replica+Snapshots.swift",
                "if let copy = self.sender.held { held = min(held, copy) }",
                """
                if let copy = self.sender.held, !Mutation.is(.compactsBelowSnapshot) {
                    held = min(held, copy)
                }
                """
            ),
            .init(
                "Raft/Progress.swift",
                "(self.state == .snapshot && match.next >= firstAvailable)",
                """
                (self.state == .snapshot
                    && (match.next >= firstAvailable || Mutation.is(.compactsBelowSnapshot)))
                """
            )
        ).missed,
        Mutant(
            "restoresWithoutSessions",
            "A restored state has forgotten the clients' sessions.",
            .init(
                "FlagStore/FlagStore+Contents.swift",
                "self.sessions = SessionTable(restoring: contents.sessions)",
                """
                if !Mutation.is(.restoresWithoutSessions) {
                    self.sessions = SessionTable(restoring: contents.sessions)
                }
                """
            )
        ),
        Mutant(
            "appliesRetriesAgain",
            "A retried command is performed a second time.",
            .init(
                "FlagStore/FlagStore+Apply.swift",
                """
                if sessionStamp.sequence == session.lastSequence, let outcome = \
                session.lastOutcome {
                """,
                """
                if !Mutation.is(.appliesRetriesAgain),
                    sessionStamp.sequence == session.lastSequence,
                    let outcome = session.lastOutcome
                {
                """
            )
        ),
        Mutant(
            "callsUnknownFailed",
            "A write whose outcome nobody knows is reported as not made.",
            .init(
                proposals,
                "self.fail(call, mayBeLogged ? Status.outcomeUnknown : status)",
                """
                let isUnknown = mayBeLogged && !Mutation.is(.callsUnknownFailed)
                self.fail(call, isUnknown ? Status.outcomeUnknown : status)
                """
            ),
            .init(
                proposals,
                "                self.fail(call, Status.outcomeUnknown)",
                """
                                self.fail(
                                    call,
                                    Mutation.is(.callsUnknownFailed)
                                        ? Status.noWay : Status.outcomeUnknown
                                )
                """
            )
        ),
        Mutant(
            "appliesByOwnNode",
            "What is applied depends on the node that applies it.",
            .init(
                "Replica/Replica+Apply.swift",
                "let applied = self.store.apply(write, at: revision)",
                """
                var stamp = write.stamp(at: revision)
                if Mutation.is(.appliesByOwnNode) {
                    stamp.time = stamp.time.advanced(by: Int64(self.configuration.local.id.rawValue))
                }
                let applied = self.store.apply(
                    write.request.command, stamp: stamp, key: write.command.key, note: write.command.note
                )
                """
            )
        ),
        Mutant(
            "watchDropsWithoutCredit",
            "A change that a watcher has no credit for counts as sent.",
            .init(
                fanOut,
                "guard sink.deliver(part.frame, to: slot) else {",
                """
                guard
                    sink.deliver(part.frame, to: slot) || Mutation.is(.watchDropsWithoutCredit)
                else {
                """
            )
        ),
        Mutant(
            "watchResumesTooLate",
            "A watch that resumes misses the change after the one it knows.",
            .init(
                catchingUp,
                "let (environment, sent) = (watcher.environment, watcher.sent)",
                """
                let environment = watcher.environment
                let sent = Mutation.is(.watchResumesTooLate)
                    ? Revision(watcher.sent.rawValue + 1) : watcher.sent
                """
            )
        ),
    ]
}
