internal import FlagStore
internal import Flags

/// Promise 6: who has left is gone, what is erased stays erased, and every change has its audit row.
extension Turn {
    func checkPeople(in world: World) throws {
        if let call = self.done, call.operation == .removeMember, let answer = self.answer {
            let name = call.name.lowercased()
            self.expect(
                !self.after.store.members().contains { $0.name.lowercased() == name },
                .leaver,
                "\(name) is still a member"
            )
            for (id, token) in self.roster.tokens
            where token.member == name || token.creator == name || token.insiders.contains(name) {
                let works = try world.get("/environments/acme/production", as: id).status != 401
                self.expect(
                    !works
                        || answer.mentions(id) && token.member != name
                            && (token.role != .organizationAdmin || id == call.token
                                || token.creator != name),
                    .leaver,
                    "\(name) knows the token \(id), which works and was not named, or lets them return"
                )
            }
        }
        if self.done?.operation == .erasePerson || self.done?.operation == .restoreFlag
            || !self.ran.isEmpty
        {
            try self.checkErasures(in: world)
        }
        let edited = self.edited.filter { self.after.store.hasEnvironment($0.environment) }
        guard !edited.isEmpty else { return }
        let cursor = HistoryRowID(lastOf: self.before.store.applied).rawValue
        let rows = try world.get(
            "/organizations/acme/history?kind=flag&after=\(cursor)&at_least=\(self.after.store.applied)"
        ).body["rows"].items
        for id in edited {
            let isRecorded = rows.contains {
                $0["subject"].text == id.key && $0["environment"].text.hasSuffix(id.name)
            }
            self.expect(isRecorded, .audit, "the change of \(id) has no audit row")
        }
    }

    private func checkErasures(in world: World) throws {
        guard !world.journal.erased.isEmpty else { return }
        let lists =
            ["flags", "proposals?include_finished=true", "releases"].map {
                "/environments/acme/production/\($0)"
            }
            + ["change-sets", "channels", "tokens", "alerts", "history?limit=1000"].map {
                "/organizations/acme/\($0)"
            }
        for path in lists {
            let answer = try world.get(path)
            self.expect(answer.isSuccess, .serverError, answer.body.json)
            let text = answer.body.json.lowercased()
            for name in world.journal.erased {
                guard let found = text.firstRange(of: name) else { continue }
                self.expect(
                    false,
                    .erasure,
                    "\(path) has the erased name: \(text[..<found.upperBound].suffix(80))"
                )
            }
        }
    }
}
