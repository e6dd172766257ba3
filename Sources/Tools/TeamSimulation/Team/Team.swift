internal import FlagStore
internal import Flags
internal import Raft
internal import VirtualCluster

/// Chooses the next action of people of every role, and of their pipelines.
final class Team {
    static let organizationPath = "/organizations/acme"
    static let people = ["ada", "ana", "ben", "eva", "dan", "vic"].map { "\($0)@acme.example" }
    static let roles: [Flags.Role] = [
        .organizationAdmin, .releaseManager, .releaseManager, .releaseManager, .developer, .viewer,
    ]
    /// Rules use `beta` in any role, and `blocked` to keep users from a flag.
    static let segments = ["beta", "blocked"]

    let world: World
    /// The number of the step that is being chosen.
    private(set) var step = 0
    /// The entries of the file in git, by key.
    var repository: [String: Value] = [:]
    /// The file of a second pipeline.
    var launch = LaunchFile()
    /// The calls that come next, whatever happens.
    var queue: [Call] = []
    private var random: SplitMix64
    private var operations: [Operation] = []
    /// Whether a day passes after the queue, in which a release can take its next step.
    private var mustWait = false
    /// The author of the last call.
    private var lastToken = Roster.operatorID
    /// Whether its list is so long that a few IDs decide whether it is stored in parts.
    let hasLongList: Bool

    /// - Parameter favored: the operations that make up about half of its work.
    init(seed: UInt64, favoring favored: [Operation], in world: World) {
        self.world = world
        self.random = SplitMix64(seed: seed)
        self.hasLongList = seed % 32 == 4
        // Each team favours some operations, so that rare sequences become likely.
        self.operations = Operation.allCases.flatMap {
            Array(repeating: $0, count: $0.weight * self.pick([0, 1, 1, 1, 1, 3]))
        }
        self.operations += repeatElement(
            favored,
            count: self.operations.count / max(1, favored.count)
        ).joined()
        self.launch.share = self.pick([0, 0, 30, 90])
        if self.launch.isMainWork {
            self.operations += repeatElement(.applyFile, count: self.operations.count / 2)
        }
        self.launch.hasSource = self.chance(60)
        self.queue = self.founding()
    }

    func next(step: Int) -> Step.Action {
        self.step = step
        let action = self.action()
        if case .call(let call) = action { self.lastToken = call.token }
        return action
    }

    private func action() -> Step.Action {
        guard self.queue.isEmpty else { return .call(self.queue.removeFirst()) }
        if exchange(&self.mustWait, with: false) { return .wait(hours: 24) }
        if self.chance(60), let call = self.suggestedCall(by: self.lastToken) { return .call(call) }
        if self.chance(7) { return .wait(hours: self.pick([1, 1, 2, 24, 168])) }
        if self.chance(1) {
            let nodes = self.world.cluster.nodeIDs
            return nodes.count > 1 && self.chance(50)
                ? .changeLeader : .restart(node: self.pick(nodes), isKilled: self.chance(50))
        }
        while true {
            var operation = self.pick(self.operations)
            // A whole segment would replace the long list.
            if self.hasLongList, operation == .putSegment || self.chance(10) {
                operation = self.pick([.addToSegment, .removeFromSegment])
            }
            guard var call = self.call(operation) else { continue }
            call.token = self.caller(of: call)
            // Access that ends right after its use shows what the caller has left behind.
            if self.chance(call.isApproval || ["approve", "release"].contains(call.name) ? 8 : 1) {
                self.queue.append(
                    Call(.revokeToken, "DELETE", "\(Self.organizationPath)/tokens/\(call.token)")
                )
                self.mustWait = call.operation == .startRelease
            }
            guard call.operation.canWait else { return .call(call) }
            let isGuarded =
                !call.path.contains("staging")
                && self.world.present.store.approvals(of: FlagID.all[0].environment) > 0
            if self.chance(isGuarded ? 60 : 10) { call.query.append("proposal") }
            if self.chance(15), !call.isScheduled {
                call.query.append("at=\(self.pick([1, 3, 48]))h")
            }
            return .call(call)
        }
    }

    func pick<Item>(_ items: [Item]) -> Item {
        items[Int(self.random.next(in: 0...UInt64(items.count - 1)))]
    }

    func any<Item>(of items: some Sequence<Item>) -> Item? {
        let all = Array(items)
        return all.isEmpty ? nil : self.pick(all)
    }

    func chance(_ percent: UInt64) -> Bool { self.random.next(in: 1...100) <= percent }

    /// Mostly somebody who has the right; otherwise anybody, even one who has left.
    private func caller(of call: Call) -> String {
        let roster = self.world.roster
        guard self.chance(80) else {
            return self.pick(self.chance(90) ? roster.valid : roster.tokens.keys.sorted())
        }
        let right: Roster.Right =
            call.operation.isAdministrative || call.body["locked"] == true ? .lock : .release
        let able = roster.valid.filter {
            roster.may($0, right, in: call.flag?.name ?? "production")
        }
        // The operator has made most tokens, so nobody could approve the operator's changes.
        return self.any(of: able.filter { $0 != Roster.operatorID || right == .lock })
            ?? Roster.operatorID
    }

    private func founding() -> [Call] {
        var calls = [Call(.putOrganization, "PUT", Self.organizationPath, [:])]
        calls += FlagID.environments.map {
            Call(.putEnvironment, "PUT", "/environments/acme/\($0)", [:])
        }
        for (name, role) in zip(Self.people, Self.roles) { calls += self.joining(name, as: role) }
        for scope in ["release", "prepare"] {
            let token: Value = [
                "id": "ci-\(scope)", "scopes": [.string(scope)], "environment": "production",
                "expires_at": "$+8000",
            ]
            var call = Call(.createToken, "POST", "\(Self.organizationPath)/tokens", token)
            call.token = "ada-0"
            calls.append(call)
        }
        for name in FlagID.environments {
            calls += zip(Self.segments, [self.users(), ["u7"]]).map {
                Call(
                    .putSegment,
                    "PUT",
                    "/environments/acme/\(name)/segments/\($0)",
                    ["included": $1]
                )
            }
        }
        if self.hasLongList {
            let path = "\(FlagID.all[0].environmentPath)/segments/beta/add"
            calls.append(Call(.addToSegment, "POST", path, ["ids": "$*"]))
        }
        calls += FlagID.all.filter { $0.key != "moved" && self.chance(70) }.map(self.creation)
        return calls + [
            Call(
                .updateEnvironment,
                "PATCH",
                FlagID.all[0].environmentPath,
                ["approvals": self.pick(self.launch.isMainWork ? [0, 0, 1] : [0, 1, 1])]
            )
        ]
    }

    /// The calls that add a member with a token.
    func joining(_ name: String, as role: Flags.Role) -> [Call] {
        let token: Value = [
            "id": "\(name.lowercased().prefix(3))-\(self.step)", "role": .string(role.rawValue),
            "member": .string(name),
        ]
        return [
            Call(
                .putMember,
                "PUT",
                "\(Self.organizationPath)/members/\(name)",
                ["role": .string(role.rawValue)]
            ),
            Call(.createToken, "POST", "\(Self.organizationPath)/tokens", token),
        ]
    }
}
