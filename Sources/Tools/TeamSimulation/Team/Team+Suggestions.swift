internal import BanderaReleases
internal import Flags

/// People paste the commands that answers suggest.
extension Team {
    /// The call for a command of the last answer; `nil` if there is none that the team can make.
    func suggestedCall(by token: String) -> Call? {
        guard let command = self.any(of: self.world.journal.lastAdvice),
            var call = self.call(for: command.split(separator: " ").map(String.init))
        else { return nil }
        (call.token, call.suggestion) = (token, command)
        return call
    }

    private func call(for words: [String]) -> Call? {
        guard words.count >= 3 else { return nil }
        func value(of option: String) -> String? {
            words.firstIndex(of: option).flatMap { words.dropFirst($0 + 1).first }
        }
        let name = value(of: "-e").map { String($0.dropFirst(FlagID.organization.count + 1)) }
        let waiting = UInt64(words[2]).map { Revision($0) }
        let journal = self.world.journal
        // A script can refer only to the set that a step has answered with.
        let step = waiting.flatMap { journal.waiting[$0]?.step }.flatMap {
            journal.answers[$0]?["id"].text == words[2] ? $0 : nil
        }
        switch (words[0], words[1], name, step) {
        case ("flag", "on", let name?, _):
            let id = FlagID(name: name, key: words[2])
            var body: Value = ["on": true, "everybody": .bool(words.contains("--everybody"))]
            if let share = words.first(where: { $0.hasSuffix("%") }).flatMap({
                Double($0.dropLast())
            }) {
                body = body.setting("rollout_percentage", to: .number(share))
            }
            body = body.setting("after_rollback", to: .bool(words.contains("--after-rollback")))
            return Call(.switchFlag, "POST", "\(id.path)/switch", body, flag: id)
        case ("flag", "override", let name?, _) where words.count > 4:
            let id = FlagID(name: name, key: words[3])
            let subject = (value(of: "--for") ?? "").split(separator: "=").map(String.init)
            guard subject.count == 2 else { return nil }
            let body: Value = [
                "level": .string(subject[0]), "subject": .string(subject[1]),
                "variation": .string(words[4]),
            ]
            return Call(.setOverride, "PUT", "\(id.path)/overrides", body, flag: id)
        case ("schedule", "cancel", _, let step?):
            return Call(
                .cancelChangeSet,
                "POST",
                "\(Self.organizationPath)/change-sets/$\(step).id/cancel"
            )
        case ("proposal", "reject", _, let step?):
            return waiting.flatMap(self.world.present.proposal).map {
                Call(
                    .decideProposal,
                    "POST",
                    "/environments/\($0.environment)/proposals/$\(step).id/decision",
                    ["approve": false]
                )
            }
        default: return nil
        }
    }
}
