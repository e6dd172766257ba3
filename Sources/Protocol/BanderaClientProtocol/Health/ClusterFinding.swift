package import Flags

/// A problem of links, timing, backups, a group, raw events or memory, in the words that every door shows.
package struct ClusterFinding: Hashable, Sendable {
    /// The check of `bandera cluster health` that reports it.
    package enum Check: String, Hashable, Sendable {
        case links, timing, backups, group, events, memory
    }

    package let check: Check
    package let problem: Phrase
    /// The consequence, and what to do.
    package let advice: Phrase
    package var isCritical = false

    /// The problem and the advice.
    package func text(in language: Language) -> String {
        "\(self.problem.text(in: language)) \(self.advice.text(in: language))"
    }
}

extension StatusResponse {
    /// The problems that the health of single nodes does not show.
    package var findings: [ClusterFinding] {
        self.links.filter(\.isBroken).map(self.finding(of:)) + self.timingFindings
            + self.backupFindings + self.absentNodes.map(\.finding) + self.eventFindings
            + self.memoryFindings
    }

    /// The state of the scheduled backups in a sentence; `nil` if the nodes do not say.
    package var backupState: Phrase? { BackupSummary(self.nodes)?.state(at: self.reportedAt) }

    var reportedAt: Timestamp { Timestamp(milliseconds: self.time) }

    /// The link between two nodes, in any order.
    package func link(_ one: UInt64, _ other: UInt64) -> NodeLink? {
        self.links.first { ($0.first, $0.second) == (min(one, other), max(one, other)) }
    }

    /// Such as `node 3 (AR)`.
    package func name(of id: UInt64) -> Phrase {
        .nodeInRegion(id, self.nodes.first { $0.id == id }?.region ?? "?")
    }

    private func finding(of link: NodeLink) -> ClusterFinding {
        ClusterFinding(
            check: .links,
            problem: .linkIsBroken(self.name(of: link.first), self.name(of: link.second)),
            advice: self.advice(on: link)
        )
    }

    private func advice(on link: NodeLink) -> Phrase {
        guard let leader = self.leader else { return .repairLink }
        guard leader == link.first || leader == link.second else { return .linkSparesLeader }
        let orphan = self.name(of: leader == link.first ? link.second : link.first)
        let successor = self.nodes.first { node in
            node.role == .follower && node.health == .healthy
                && !self.links.contains {
                    $0.isBroken && ($0.first == node.id || $0.second == node.id)
                }
        }
        guard let successor else { return .noVoterReachesAll(orphan) }
        return .leadershipWillMove(orphan, successor.id)
    }

    private var timingFindings: [ClusterFinding] {
        self.nodes.compactMap { node in
            guard let timing = node.timing, timing.isTooShort else { return nil }
            return ClusterFinding(
                check: .timing,
                problem: .timingTooShort(self.name(of: node.id), timing.electionMilliseconds),
                advice: .removeTiming
            )
        }
    }

    private var memoryFindings: [ClusterFinding] {
        self.nodes.filter(\.isMemoryLow).map {
            ClusterFinding(
                check: .memory,
                problem: .memoryIsLow(self.name(of: $0.id)),
                advice: .addMemory,
                isCritical: true
            )
        }
    }

    private var eventFindings: [ClusterFinding] {
        let nodes = self.nodes.compactMap { node in
            node.events.map { (name: self.name(of: node.id), events: $0) }
        }
        var findings = nodes.filter(\.events.isFileFailing).map {
            ClusterFinding(
                check: .events,
                problem: .eventFileFails($0.name),
                advice: .readEventFileLog
            )
        }
        findings += nodes.filter { $0.events.isEngineFailing && !$0.events.isFileFailing }.map {
            ClusterFinding(
                check: .events,
                problem: .eventEngineFails($0.name, $0.events.storage),
                advice: .readEventEngineLog
            )
        }
        findings += EngineWarning.allCases.compactMap { warning in
            nodes.first { $0.events.engineWarning == warning.rawValue }.map {
                ClusterFinding(
                    check: .events,
                    problem: warning.problem,
                    advice: .readEngineWarningLog($0.name)
                )
            }
        }
        if let one = nodes.first,
            let other = nodes.first(where: { $0.events.storage != one.events.storage })
        {
            let problem = Phrase.eventStoragesDiffer(
                one.name,
                one.events.storage,
                other.name,
                other.events.storage
            )
            findings.append(
                ClusterFinding(check: .events, problem: problem, advice: .alignEventStorages)
            )
        }
        return findings
    }

    /// A cluster without any schedule has none: its backups may be made in another way.
    private var backupFindings: [ClusterFinding] {
        guard let backups = BackupSummary(self.nodes), !backups.scheduled.isEmpty else { return [] }
        var findings = backups.failing.map {
            ClusterFinding(
                check: .backups,
                problem: .backupsFail(self.name(of: $0)),
                advice: .readBackupLog
            )
        }
        if let leader = self.nodes.first(where: { $0.id == self.leader }),
            leader.backups?.intervalMilliseconds == 0
        {
            findings.append(
                ClusterFinding(
                    check: .backups,
                    problem: .leaderLacksBackups(self.name(of: leader.id)),
                    advice: .configureBackups
                )
            )
        }
        if backups.isOverdue(at: self.reportedAt) {
            findings.append(
                ClusterFinding(
                    check: .backups,
                    problem: .backupOverdue,
                    advice: .backUpNow,
                    isCritical: true
                )
            )
        }
        return findings
    }
}

extension AbsentNode {
    /// The problem and the advice.
    package var finding: ClusterFinding {
        let place = self.clientAddress.isEmpty ? self.name : "\(self.name) (\(self.clientAddress))"
        return ClusterFinding(
            check: .group,
            problem: self.isInOtherCluster
                ? .secondCluster(place) : .nodeIsNoMember(self.name),
            advice: self.isInOtherCluster ? .keepOneCluster : .startOrLowerCount,
            isCritical: self.isInOtherCluster
        )
    }
}
