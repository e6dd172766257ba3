extension MutantTable {
    private static let commit = "Raft/RaftNode+Commit.swift"
    private static let follower = "Raft/RaftNode+Follower.swift"
    private static let leader = "Raft/RaftNode+Leader.swift"
    private static let progress = "Raft/Progress.swift"
    private static let quorum = "Raft/Quorum.swift"

    static let replication: [Mutant] = [
        Mutant(
            "commitsOldTerms",
            "Copies of entries of earlier terms are counted.",
            .init(
                commit,
                "self.log.term(at: reached) == self.term else {",
                "Mutation.is(.commitsOldTerms) || self.log.term(at: reached) == self.term else {"
            )
        ),
        Mutant(
            "leadsWithoutNoOp",
            "A new leader appends nothing of its own term.",
            .init(
                leader,
                """
                        self.log.append(
                            Entry(term: self.term, index: next, kind: .noOp, payload: self.leadershipMark)
                        )
                """,
                """
                        if !Mutation.is(.leadsWithoutNoOp) {
                            self.log.append(
                                Entry(term: self.term, index: next, kind: .noOp, payload: [])
                            )
                        }
                """
            )
        ),
        Mutant(
            "commitsUnverified",
            "A follower commits what it has, not what the append verified.",
            .init(
                follower,
                "self.commit = max(self.commit, min(request.commit, match))",
                """
                let known = Mutation.is(.commitsUnverified) ? self.last.index : match
                self.commit = max(self.commit, min(request.commit, known))
                """
            )
        ).missed,
        Mutant(
            "heartbeatCommitsUnverified",
            "A heartbeat commits whatever the follower has.",
            .init(
                follower,
                "self.commit = max(self.commit, min(heartbeat.commit, self.verified))",
                """
                let known =
                    Mutation.is(.heartbeatCommitsUnverified) ? self.last.index : self.verified
                self.commit = max(self.commit, min(heartbeat.commit, known))
                """
            ),
            .init(
                leader,
                "let commit = self.commit(forPeerAt: index)",
                """
                let commit =
                    Mutation.is(.heartbeatCommitsUnverified)
                    ? self.commit : self.commit(forPeerAt: index)
                """
            )
        ),
        Mutant(
            "truncatesWithoutConflict",
            "An append cuts everything after its last entry.",
            .init(
                follower,
                "guard self.adopt(request.entries, after: previous) else { return }",
                """
                guard self.adopt(request.entries, after: previous) else { return }
                if Mutation.is(.truncatesWithoutConflict), end < self.last.index,
                    end >= self.commit, end >= self.handed, let term = self.log.term(at: end)
                {
                    self.truncate(after: LogPosition(term: term, index: end))
                }
                """
            )
        ),
        Mutant(
            "countsOldAcks",
            "An acknowledgement of an earlier term counts in this one.",
            .init(
                "Raft/RaftNode+Step.swift",
                """
                        case .voteRequest:
                            self.send(.voteResponse(granted: false), to: message.from)
                """,
                """
                        case .appendResponse(.accepted(let match))
                        where Mutation.is(.countsOldAcks):
                            self.handleAppendResponse(.accepted(match: match), from: message.from)
                        case .voteRequest:
                            self.send(.voteResponse(granted: false), to: message.from)
                """
            )
        ),
        Mutant(
            "halfIsMajority",
            "Half of an even number of voters is a quorum.",
            .init(
                quorum,
                "self.voters.count / 2 + 1 }",
                """
                Mutation.is(.halfIsMajority)
                    ? (self.voters.count + 1) / 2 : self.voters.count / 2 + 1 }
                """
            )
        ),
        Mutant(
            "jointCountsOnlyNewHalf",
            "In a joint configuration the incoming half alone decides.",
            .init(
                quorum,
                "return min(new, old)",
                "return Mutation.is(.jointCountsOnlyNewHalf) ? new : min(new, old)"
            ),
            .init(
                quorum,
                "        if new == .lost || old == .lost { return .lost }",
                """
                        if Mutation.is(.jointCountsOnlyNewHalf), !self.incoming.voters.isEmpty {
                            return new
                        }
                        if new == .lost || old == .lost { return .lost }
                """
            )
        ),
        Mutant(
            "leaderCountsUnwritten",
            "A leader counts its own entries before they are on its disk.",
            .init(
                commit,
                "node == self.id ? self.stable",
                """
                node == self.id
                    ? Mutation.is(.leaderCountsUnwritten) ? self.last.index : self.stable
                """
            )
        ),
        Mutant(
            "trustsAcksOfReplacedEntries",
            "What storage wrote before a truncation counts for the entries after it.",
            .init(
                follower,
                """
                            self.pending[index].lastEntry = min(self.pending[index].lastEntry, \
                position.index)
                """,
                """
                            if Mutation.is(.trustsAcksOfReplacedEntries) { continue }
                            self.pending[index].lastEntry = min(self.pending[index].lastEntry, \
                position.index)
                """
            ),
            .init(
                "Raft/RaftNode+Storage.swift",
                "        self.stable = max(self.stable, batch.lastEntry)",
                """
                        self.stable = max(
                            self.stable,
                            Mutation.is(.trustsAcksOfReplacedEntries)
                                ? min(batch.lastEntry, self.issued) : batch.lastEntry
                        )
                """
            )
        ),
        Mutant(
            "acksBeforeDurable",
            "A follower acknowledges entries that are not on its disk.",
            .init(
                follower,
                "if match <= self.stable, self.durable.term == self.term {",
                """
                if Mutation.is(.acksBeforeDurable)
                    || (match <= self.stable && self.durable.term == self.term)
                {
                """
            )
        ),
        Mutant(
            "soleVoterCommitsUnwritten",
            "A single voter commits before its disk has the entry.",
            .init(
                leader,
                #"precondition(self.last.term == self.term, "proposals ended in \(self.last)")"#,
                """
                if Mutation.is(.soleVoterCommitsUnwritten), self.isSoleVoter {
                    self.commit = self.last.index
                }
                """
            ),
            .init(
                commit,
                "let limit = min(self.commit, self.stable)",
                """
                let limit =
                    Mutation.is(.soleVoterCommitsUnwritten)
                    ? self.commit : min(self.commit, self.stable)
                """
            )
        ),
        Mutant(
            "probesTheSameAgain",
            "A rejected append is sent again as it was.",
            .init(
                progress,
                "self.next = max(min(previous, agreed.next), self.match.next)",
                """
                if !Mutation.is(.probesTheSameAgain) {
                    self.next = max(min(previous, agreed.next), self.match.next)
                }
                """
            )
        ),
        Mutant(
            "leadsWithoutDisk",
            "A leader whose disk hangs keeps leading.",
            .init(
                leader,
                "guard let oldest = self.pending.first else { return .never }",
                """
                guard !Mutation.is(.leadsWithoutDisk), let oldest = self.pending.first else {
                    return .never
                }
                """
            )
        ),
    ]
}
