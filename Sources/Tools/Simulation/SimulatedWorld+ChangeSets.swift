internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Replica

/// Two flags to which every change set gives the same description.
struct FlagPair {
    /// Scheduled sets mostly change the second pair: a set that is applied at once would stop them.
    static let all = [FlagPair("paired"), FlagPair("scheduled")]

    let first: FlagKey
    let second: FlagKey

    private init(_ name: String) {
        (self.first, self.second) = (FlagKey("\(name)-0"), FlagKey("\(name)-1"))
    }

    /// The violation, if a state has only a part of a change set.
    static func violation(in flag: (FlagKey) -> Flag?) -> String? {
        for pair in Self.all {
            let (first, second) = (flag(pair.first)?.description, flag(pair.second)?.description)
            guard first != second else { continue }
            return
                "\(pair.first) is \(first ?? "missing"), but \(pair.second) is \(second ?? "missing")"
        }
        return nil
    }
}

/// A change set whose first portion is being staged.
struct StagedChanges {
    let call: CallID
    /// The rest; its portion still lacks the ID of the set.
    var submission: ChangeSubmission
}

/// Authors of change sets, who do not mind what is refused or lost.
extension SimulatedWorld {
    /// Submits a set at once or in two portions, for now or for later.
    func beginChangeSet(at index: Int) {
        guard let store = self.nodes[index].replica?.storeInPlace(),
            store.cluster.format >= FormatLevel.events
        else { return }
        let organization = Self.environment.organization
        let isScheduled = self.happens(permille: 300)
        let pair = FlagPair.all[isScheduled && self.happens(permille: 800) ? 1 : 0]
        let parts = self.parts(changing: pair, in: store)
        let staged = self.happens(permille: 400) ? Int(self.draw(1...UInt64(parts.count - 1))) : 0
        var submission = ChangeSubmission(
            organization: organization,
            portion: ChangeSetPortion(
                organization: organization,
                offset: UInt32(staged),
                parts: Array(parts[staged...])
            ),
            home: Self.environment.environment
        )
        if isScheduled {
            let now = self.nodes[index].wallTime(at: self.now)
            submission.at = now.advanced(by: Int64(self.draw(1...1_500)))
        }
        if self.happens(permille: 300) { self.interruptChangeSet() }
        guard staged > 0 else { return self.send(.submitChanges(submission), to: index) }
        let portion = ChangeSetPortion(organization: organization, parts: Array(parts[..<staged]))
        self.send(.stageChanges(portion), to: index)
        self.staged = StagedChanges(call: CallID(self.nextCall), submission: submission)
    }

    /// Sends a rollback that may arrive while the nodes prepare a set; it names no flag, so only its place matters.
    private func interruptChangeSet() {
        guard let index = self.chooseNode() else { return }
        self.nextCall += 1
        let request = WriteRequest(command: .emergencyRollback(Self.environment, FlagKey("none")))
        let write = self.write(request, call: self.nextCall, index)
        self.plan(
            .request(node: index, life: self.nodes[index].life, write),
            after: self.draw(1...300_000)
        )
    }

    /// Submits the rest of a set, to any node, once its first portion is staged.
    func continueChangeSet(after reply: Reply) {
        guard reply.call == self.staged?.call, var staged = self.staged.take(),
            case .judged(.done(let id)) = reply.result, !self.isHealed,
            let index = self.chooseNode()
        else { return }
        staged.submission.portion.id = id
        self.send(.submitChanges(staged.submission), to: index)
    }

    /// Parts after each of which but the last the flags differ.
    private func parts(changing pair: FlagPair, in store: FlagStore) -> [ChangePart] {
        guard store.flag(Self.environment, pair.first) != nil else {
            return [pair.first, pair.second].map {
                ChangePart(.createFlag(Self.environment, FlagDefinition(key: $0)))
            }
        }
        func describe(_ key: FlagKey, _ text: String) -> ChangePart {
            var patch = FlagPatch()
            patch.description = text
            return ChangePart(.updateFlag(Self.environment, key, patch))
        }
        // Some sets need more than one frame of a watch.
        let steps =
            self.happens(permille: 30) ? UInt64(ReplicaLimits.flagsPerFrameMax) : self.draw(0...4)
        let name = "set \(self.nextCall)"
        return (0..<steps).map { describe(pair.first, "step \($0) of \(name)") }
            + [describe(pair.first, name), describe(pair.second, name)]
    }

    private func send(_ kind: TenancyCommand.Kind, to index: Int) {
        self.nextCall += 1
        self.note("somebody sends node \(index + 1) a portion of a change set")
        let request = WriteRequest(command: .tenancy(TenancyCommand(kind: kind)))
        let write = self.write(request, call: self.nextCall, index)
        self.plan(
            .request(node: index, life: self.nodes[index].life, write),
            after: self.draw(1...2_000)
        )
    }

    /// No state that a node publishes or starts with has a part of a change set.
    func checkChangeSets(in store: FlagStore, of node: SimulatedNode) {
        let violation = FlagPair.violation { store.flag(Self.environment, $0)?.flag }
        if let violation { self.invariants.fail("\(node.id) at \(store.applied): \(violation)") }
    }
}
