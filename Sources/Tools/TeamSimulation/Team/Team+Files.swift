internal import Flags

/// Git, exports, imports and promotions.
extension Team {
    func file() -> Call? {
        if self.chance(self.launch.share) { return self.launchCommit() }
        if self.chance(15) {
            return self.any(of: self.world.journal.exports.suffix(2)).map(self.application)
        }
        if self.chance(15) { return self.revertedSchedule() }
        if self.chance(15) {
            return self.chance(50) ? self.overtakenEdit() : self.revertedPruning()
        }
        let call = self.chance(30) ? self.importing() : self.merge()
        if self.chance(15) { self.queue.append(call) }
        return call
    }

    func application(ofExport step: Int) -> Call {
        Call(.applyFile, "POST", "\(FlagID.all[0].environmentPath)/apply", "$\(step)")
    }

    func promotion(of key: String) -> Call {
        var body: Value = ["from": "staging", "to": "production", "flags": [.string(key)]]
        if self.chance(20) { body = body.setting("include", to: ["rollout"]) }
        return Call(
            .promoteFlags,
            "POST",
            "\(Self.organizationPath)/promotions",
            body,
            flag: FlagID(name: "production", key: key)
        )
    }

    func rolloutOfImport(in environment: String) -> Call {
        let id = FlagID(name: environment, key: "moved")
        return Call(
            .updateFlag,
            "PATCH",
            id.path,
            ["rollout_percentage": self.percentage()],
            flag: id
        )
    }

    /// Applies the file, then schedules edits of both flags, and reverts one of them.
    private func revertedSchedule() -> Call {
        self.edit("cart")
        let first = self.applicationOfSource()
        let cart = self.repository["cart"]
        self.edit("cart")
        self.edit("text")
        self.queue.append(self.applicationOfSource().adding("at=3h"))
        self.repository["cart"] = cart
        self.queue.append(self.applicationOfSource())
        return first
    }

    /// Applies the file, proposes or schedules an edit, and reverts that after a change by hand.
    private func overtakenEdit() -> Call {
        self.revert {
            self.edit("cart")
            return [self.applicationOfSource().adding(self.pick(["proposal", "at=3h"])), $0]
        }
    }

    /// Applies the file, prunes a flag after a change by hand, and reverts that.
    private func revertedPruning() -> Call {
        self.revert {
            self.repository["cart"] = nil
            return [$0, self.applicationOfSource().adding("prune")]
        }
    }

    /// - Parameter commit: changes the flag `cart` in git, and places a change by hand among its calls.
    private func revert(_ commit: (Call) -> [Call]) -> Call {
        self.edit("cart")
        let (first, cart) = (self.applicationOfSource(), self.repository["cart"])
        let id = FlagID(name: "production", key: "cart")
        self.queue += commit(
            Call(.updateFlag, "PATCH", id.path, ["target_plans": ["FREE"]], flag: id)
        )
        self.repository["cart"] = cart
        self.queue.append(first)
        return first
    }

    private func applicationOfSource() -> Call { self.application().adding("source_name=git") }

    /// Edits one flag in git, and applies the whole file.
    private func merge() -> Call {
        self.edit(self.pick(["cart", "text"]))
        let call = self.chance(60) ? self.applicationOfSource() : self.application()
        return self.chance(5) ? call.adding("overwrite") : call
    }

    private func edit(_ key: String) {
        var entry: Value = [
            "key": .string(key), "enabled": true, "status": "active", "rollout_percentage": 100,
            "target_plans": self.plans(),
        ]
        if key == "text" { entry = entry.setting("variations", to: self.variations(off: "old")) }
        self.repository[key] = entry
    }

    private func application() -> Call {
        let file: Value = [
            "ignore": ["state", "overrides"],
            "flags": .array(self.repository.sorted { $0.key < $1.key }.map(\.value)),
        ]
        return Call(.applyFile, "POST", "\(FlagID.all[0].environmentPath)/apply", file)
    }

    /// Imports a share of one country from Unleash.
    private func importing() -> Call {
        let environment = self.pick(FlagID.environments)
        let strategy: Value = [
            "name": "flexibleRollout",
            "constraints": [["contextName": "country", "operator": "IN", "values": ["MX"]]],
            "parameters": [
                "rollout": self.pick(["20", "50", "100"]), "stickiness": "default",
                "groupId": .string(environment),
            ],
        ]
        let file: Value = [
            "version": 2,
            "features": [["name": "moved", "enabled": true, "strategies": [strategy]]],
        ]
        return Call(.applyFile, "POST", "/environments/acme/\(environment)/apply", file).adding(
            "from=unleash"
        )
    }
}
