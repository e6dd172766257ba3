internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service

/// The operations on change sets whose requests say something else than their messages.
extension APIRoute {
    static let ofChangeSets: [APIRoute] = [
        .makeChanges, .getChangeSet, .compareEnvironments, .undoLast, .editSegment("add"),
        .editSegment("remove"), .editSegment("exclude"),
    ]

    static let terms = ["reason", "dry_run", "proposal", "at", "digest", "listed"]
    private static let sets: [Segment] = [
        .word("organizations"), .name("organization"), .word("change-sets"),
    ]

    private static let makeChanges = APIRoute(
        .post,
        Self.sets,
        body: .members,
        names: ["organization", "changes"] + Self.terms
    ) { reader throws(FlagsError) in
        let request = ChangeRequest(
            organization: try reader.text("organization"),
            changes: try WriteRequest.parts(in: reader),
            terms: try ChangeTerms(reading: reader)
        )
        return .read(request, MethodCall.change)
    }

    private static let getChangeSet = APIRoute(
        .get,
        Self.sets + [.name("id")],
        body: .none,
        names: ["organization", "id", "listed", "at_least"]
    ) { reader throws(FlagsError) in
        let request = ChangeSetsRequest(
            organization: try reader.text("organization"),
            id: try reader.revision("id"),
            atLeast: try reader.revision("at_least"),
            listed: try reader.whole("listed", default: 0)
        )
        guard request.id != .zero else {
            throw FlagsError(.invalidDocument, "id must be at least 1", member: "id")
        }
        return APICall(kind: .read(.changeSets(request)), packer: ChangeSetPacker())
    }

    private static let undoLast = APIRoute(
        .post,
        [.word("organizations"), .name("organization"), .word("undo")],
        body: .members,
        names: ["organization", "environment", "flag"] + Self.terms
    ) { reader throws(FlagsError) in
        let request = UndoRequest(
            organization: try reader.text("organization"),
            id: .zero,
            terms: try ChangeTerms(reading: reader),
            isLast: true,
            flag: try reader.text("flag", default: ""),
            environment: try reader.text("environment", default: "")
        )
        // An unset variable of a script must not mean any flag or environment.
        for name in ["environment", "flag"] where reader.value(name) == "" {
            throw FlagsError(
                .invalidDocument,
                "\(name) is empty: name one, or omit it",
                member: name
            )
        }
        guard !request.environment.contains("/") else {
            throw FlagsError(
                .invalidDocument,
                "environment must not include the organization",
                member: "environment"
            )
        }
        guard request.flag.isEmpty || !request.environment.isEmpty else {
            throw FlagsError(.invalidDocument, "flag needs environment", member: "environment")
        }
        return .read(request, MethodCall.undo)
    }

    /// The router adds the body, which is a file.
    private static func editSegment(_ verb: String) -> APIRoute {
        APIRoute(
            .post,
            [
                .word("environments"), .pair("environment"), .word("segments"), .name("key"),
                .word(verb),
            ],
            body: .none,
            names: ["environment", "key", "column"]
                + (verb == "add" ? ["attribute", "only", "ids"] : [])
                + Self.terms
        ) { reader throws(FlagsError) in
            let environment = try reader.environment("environment")
            let request = EditSegmentRequest(
                organization: environment.organization,
                environment: environment.environment,
                key: try reader.text("key"),
                ids: try reader.text("ids", default: "").split(separator: ",").map { String($0) },
                column: try reader.text("column", default: ""),
                attribute: try reader.text("attribute", default: ""),
                isRemoval: verb == "remove",
                isExclusive: try reader.bool("only", default: false),
                terms: try ChangeTerms(reading: reader),
                excludes: verb == "exclude"
            )
            return .read(request, MethodCall.editSegment)
        }
    }

    private static let compareEnvironments = APIRoute(
        .get,
        [.word("environments"), .pair("environment"), .word("differences"), .name("other")],
        body: .none,
        names: ["environment", "other", "flags", "after", "at_least", "limit"]
    ) { reader throws(FlagsError) in
        let flags = try reader.text("flags", default: "").split(separator: ",")
        let request = CompareRequest(
            environment: try reader.environment("environment"),
            other: try reader.text("other"),
            flags: flags.map { String($0) },
            after: try reader.text("after", default: ""),
            atLeast: try reader.revision("at_least"),
            limit: try reader.whole("limit", default: 0)
        )
        return .read(request, MethodCall.compareEnvironments)
    }
}

extension DocumentReader {
    /// Refuses a switch that a script has left incomplete: an empty list must not mean everybody.
    func checkSwitch() throws(FlagsError) {
        guard self.has("on") else {
            throw FlagsError(.invalidDocument, "on must be true or false", member: "on")
        }
        for name in ["users", "companies", "plans", "roles", "regions", "condition"]
        where [[], ""].contains(self.value(name)) {
            throw FlagsError(
                .invalidDocument,
                "\(name) is empty: name somebody, or omit it",
                member: name
            )
        }
    }
}

extension ChangeTerms {
    init(reading reader: DocumentReader) throws(FlagsError) {
        self.init(
            reason: try reader.text("reason", default: ""),
            isDryRun: try reader.bool("dry_run", default: false),
            isProposal: try reader.bool("proposal", default: false),
            at: reader.has("at") ? try Self.checkedTime(reader.text("at")) : "",
            digest: try reader.text("digest", default: ""),
            listed: try reader.whole("listed", default: 0)
        )
    }

    /// Refuses an empty time: a script with an unset variable would make its change at once.
    static func checkedTime(_ text: String) throws(FlagsError) -> String {
        guard text.isEmpty else { return text }
        throw FlagsError(.invalidText, "at must be a time such as 2027-03-01 09:00", member: "at")
    }
}

/// Writes one change set with its plan.
private struct ChangeSetPacker: AnswerPacker {
    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard let answer = message as? ChangeSetsResponse, let set = answer.changeSets.first else {
            preconditionFailure("a change set was answered with \(type(of: message))")
        }
        var json = JSONWriter()
        json.beginObject()
        json.member("change_set", set.document)
        if let plan = answer.plans.first {
            json.name("plan")
            plan.write(to: &json)
        }
        if !answer.problem.isEmpty { json.member("problem", answer.problem) }
        json.endObject()
        return PackedAnswer(body: json.bytes)
    }
}
