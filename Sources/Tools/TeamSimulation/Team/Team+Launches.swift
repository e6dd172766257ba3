internal import Flags

/// The file with the flag `pay` and its segments, whose lists people edit too.
struct LaunchFile {
    static let block = Self.rule("block", for: "blocked", serving: "off")
    static let pilots = Self.rule("pilots", for: "beta", serving: "on")
    /// The same under another name.
    static let renamed = Self.rule("early", for: "beta", serving: "on")

    /// The percentage of the team's files that are this one.
    var share: UInt64 = 0
    var hasSource = false
    var rollout: Value = 0
    var testers: Value = []
    var rules: Value = [Self.block]
    /// People block other users than git does, so it has no right to end their blocks.
    var blocked: Value = ["u7"]
    var beta: Value = ["u3"]

    /// Whether the team does little else, so that one incident meets many commits.
    var isMainWork: Bool { self.share > 50 }

    private static func rule(_ id: String, for segment: String, serving variation: String) -> Value
    {
        [
            "id": .string(id), "clauses": [["operator": "segment", "values": [.string(segment)]]],
            "serve": ["variation": .string(variation)],
        ]
    }

    /// - Parameter ownsBeta: whether it has that segment too.
    func application(ownsBeta: Bool) -> Call {
        let flag: Value = [
            "key": "pay", "enabled": true, "status": "active", "rollout_percentage": self.rollout,
            "targets": self.testers == [] ? [] : [["variation": "on", "values": self.testers]],
            "rules": self.rules,
        ]
        let segments: [Value] = [
            ["key": "blocked", "included": self.blocked], ["key": "beta", "included": self.beta],
        ]
        let file: Value = [
            "segments": .array(ownsBeta ? segments : [segments[0]]), "flags": [flag],
        ]
        let call = Call(.applyFile, "POST", "\(FlagID.all[0].environmentPath)/apply", file)
        return self.hasSource ? call.adding("source_name=launch") : call
    }
}

/// Launches from git, and the incidents between their commits.
extension Team {
    func listEdit(_ operation: Operation, of key: String, in environment: String) -> Call {
        let verb =
            [Operation.addToSegment: "add", .removeFromSegment: "remove"][operation] ?? "exclude"
        return Call(
            operation,
            "POST",
            "\(environment)/segments/\(key)/\(verb)",
            ["ids": self.users()]
        )
    }

    /// Makes up to two edits in the file, and applies it.
    func launchCommit() -> Call {
        for _ in 0..<self.pick([0, 1, 1, 2]) {
            switch self.pick([0, 0, 1, 1, 2, 3, 4]) {
            case 0: self.launch.rollout = self.percentage()
            case 1: self.launch.testers = self.pick([[], ["u6"], self.users()])
            case 2:
                let (block, pilots) = (LaunchFile.block, LaunchFile.pilots)
                self.launch.rules = self.pick([
                    [block], [block, pilots], [block, LaunchFile.renamed], [pilots, block], [],
                ])
            case 3: self.launch.blocked = self.pick([["u7"], ["u7", "u8"], ["u8"]])
            default: self.launch.beta = self.users()
            }
        }
        let call = self.launch.application(ownsBeta: !self.hasLongList)
        if self.chance(40) { self.queue.append(self.incident()) }
        if self.chance(20) { self.queue.append(call) }
        return self.chance(20) ? call.adding("at=\(self.pick([1, 2, 3, 5]))h") : call
    }

    /// Takes `pay` from some users, now or later.
    private func incident() -> Call {
        let id = FlagID.all[0]
        let named: Value = self.chance(75) ? ["users": self.users()] : ["companies": ["bank"]]
        let call = self.pick([
            Call(
                .switchFlag,
                "POST",
                "\(id.path)/switch",
                named.setting("on", to: false),
                flag: id
            ),
            self.listEdit(.addToSegment, of: "blocked", in: id.environmentPath),
            self.listEdit(.excludeFromSegment, of: "beta", in: id.environmentPath),
        ])
        return self.chance(20) ? call.adding("at=\(self.pick([1, 3]))h") : call
    }
}
