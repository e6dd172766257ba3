internal import Advice
internal import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaTLS
internal import Flags

/// Prints the result of a change.
enum WriteRendering {
    /// A sentence; for a dry run, the changes and the revision that they were checked at.
    static func document(_ answer: WriteAnswer) -> Document {
        guard let differences = answer.differences else {
            return Document(text: self.sentence(answer) + answer.effects.lines, json: answer)
        }
        let note = self.dryRunNote(
            at: answer.revision,
            place: self.place(of: answer),
            approvals: answer.approvals
        )
        var text = DifferenceRendering.text(differences)
        if answer.kind == "proposal", answer.action == "approve" {
            let made = differences.filter { ![answer.kind, ChangeSet.kind].contains($0.kind) }
            text =
                made.isEmpty
                ? "proposal \(answer.name) would still wait, for its time or for more approvals"
                : DifferenceRendering.text(made)
        }
        return Document(text: "\(text)\(answer.effects.lines)\n\(note)", json: answer)
    }

    /// The same with the differences that it has `made`, in one line unless the output is wide, and the next step.
    static func document(
        _ answer: WriteAnswer,
        of command: Command,
        made: [Difference]?,
        recipients: String? = nil,
        isWide: Bool
    ) -> Document {
        guard let made else { return self.document(answer) }
        var lines = [self.sentence(answer)]
        if isWide {
            lines += answer.effects.map(\.line) + made.map(DifferenceRendering.lines)
        } else if case .createFlag(_, let flag) = command, !flag.enabled || flag.status != .active {
            lines.append(self.advice(forNew: flag))
        } else if case .createFlag = command, let recipients {
            lines.append("who gets it: \(Table.printable(recipients))")
        } else {
            // The plan and the effects say what the start of a release changes.
            let shown: [Difference] = if case .startRelease = command { [] } else { made }
            lines += shown.map {
                $0.kind == answer.kind
                    ? recipients.map { "who gets it: \($0)" } ?? DifferenceRendering.values($0)
                    : DifferenceRendering.line($0)
            }
            .filter { !$0.isEmpty }.map(Table.fitted)
            let places = answer.environment.map { [$0.description] } ?? []
            lines += answer.effects.untold.map { $0.lineWithCommand(in: places) }
        }
        return Document(text: lines.joined(separator: "\n"), json: answer)
    }

    /// The last line of a dry run; `time` is that of a schedule.
    static func dryRunNote(
        at revision: Revision,
        place: String,
        time: String = "",
        approvals: UInt32
    ) -> String {
        let needs =
            approvals == 0 ? "" : "; needs \(approvals) approval\(approvals == 1 ? "" : "s")"
        return
            "dry run: nothing was changed; checked at revision \(revision)\(place)\(time)\(needs)"
    }

    /// The value of a new flag that is off, and the command that turns it on.
    private static func advice(forNew flag: FlagDefinition) -> String {
        let value = flag.variations.first { $0.name == flag.offVariation }?.value.excerpt ?? ""
        return
            "everybody gets \(Table.printable(value)) until you turn it on: \(Invocation.current.suggesting("flag on \(flag.key)"))"
    }

    /// A new token and its secret.
    static func document(_ answer: TokenAnswer) -> Document {
        let secret = "secret (shown only once and not stored): \(answer.secret.text)"
        return Document(text: "\(self.sentence(answer.change))\n\(secret)", json: answer)
    }

    /// What was done, in the past tense.
    static func sentence(_ answer: WriteAnswer) -> String {
        let (kind, name) = (String(answer.kind.map { $0 == "_" ? " " : $0 }), answer.name)
        let object =
            ["release", "experiment"].contains(kind)
            ? "the \(kind) of flag \(name)" : "\(kind) \(name)"
        let place = self.place(of: answer)
        if kind == "proposal", answer.action == "approve" {
            return "approved proposal \(name)\(place), revision \(answer.revision)"
        }
        guard !answer.isProposal else {
            return
                "proposed to \(answer.action) \(object)\(place): others can approve it with '\(Invocation.current.suggesting("proposal approve \(answer.revision)"))'"
        }
        return "\(self.pastTense(answer.action)) \(object)\(place), revision \(answer.revision)"
    }

    private static func place(of answer: WriteAnswer) -> String {
        self.place(answer.environment.map { [$0.description] } ?? answer.places)
    }

    /// The end of a sentence that names environments.
    static func place(_ environments: [String]) -> String {
        environments.isEmpty ? "" : " in \(environments.joined(separator: ", "))"
    }

    /// An action in the past tense, such as `created`.
    static func pastTense(_ action: String) -> String {
        switch action {
        case "put": "saved"
        case "add", "start", "abort", "reopen": "\(action)ed"
        case "skip": "skipped a step of"
        case "approve": "approved a step of"
        case "cancel": "cancelled"
        case "comment": "commented on"
        case "stop": "stopped"
        case "sign-out": "signed out"
        case "reject": "rejected"
        case "override": "changed the overrides of"
        case "rollout": "changed the rollout of"
        case "rollback", "emergency-rollback": "rolled back"
        default: "\(action)d"
        }
    }
}
