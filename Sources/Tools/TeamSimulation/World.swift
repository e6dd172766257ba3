internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import VirtualCluster

/// A cluster with one organization, on which steps are taken and checked.
final class World {
    let cluster: VirtualCluster
    private(set) var roster = Roster()
    private(set) var journal = Journal()
    private(set) var present: Observation
    /// The node that has just started, and need not be current yet.
    private var startedNode: UInt64?

    init(nodes: Int) throws {
        self.cluster = try VirtualCluster(nodes: nodes)
        self.present = Observation(try self.cluster.store(), at: self.cluster.now)
    }

    /// Takes a step and checks all promises; `nil` if it refers to an answer or a token that does not exist.
    func take(_ step: Step) throws -> Turn? {
        var call: Call?
        var earlyReads: [(FlagID, Answer)] = []
        if case .call(let written) = step.action {
            call = written.resolved(by: self.journal.answers, now: self.cluster.now)
            guard call != nil, self.roster.tokens[written.token] != nil else { return nil }
        } else {
            try self.catchUp()
        }
        switch step.action {
        case .call: earlyReads = try self.readFromStartedNode()
        case .wait(let hours): self.cluster.skip(.seconds(hours * 3_600))
        case .restart(let node, let isKilled):
            try isKilled ? self.cluster.kill(node) : self.cluster.stop(node)
            try self.cluster.start(node)
            self.startedNode = node
            return nil
        case .changeLeader: try self.cluster.changeLeader()
        }
        // Nodes take a jump of time for a wrong clock, and log that.
        let logged = self.cluster.log.entries.count
        let review = try call.flatMap(self.review)
        let outdated = try call.flatMap {
            step.number.isMultiple(of: 8)
                && ![.exportFile, .emergencyRollback].contains($0.operation)
                ? try self.send($0, basedOn: 1) : nil
        }
        let preview = try call.flatMap {
            $0.operation.hasDryRun ? try self.send($0.adding("dry_run")) : nil
        }
        let afterPreview = self.startedNode == nil ? try self.cluster.store() : self.present.store
        let answer = try call.map { try self.send($0) }
        try self.catchUp()
        try self.cluster.settle()
        let store = try self.cluster.store()
        let isSame = call != nil && store.applied == self.present.store.applied
        let turn = Turn(
            step: step.number,
            call: call,
            answer: answer,
            preview: preview,
            review: review?.effects,
            wasInInbox: review?.isInInbox ?? false,
            before: self.present,
            after: isSame ? self.present : Observation(store, at: self.cluster.now),
            roster: self.roster,
            journal: self.journal
        )
        if preview != nil, afterPreview.applied != self.present.store.applied {
            let seen = Observation(afterPreview, at: self.present.now)
            turn.expect(
                FlagID.all.allSatisfy { seen.flag($0) == self.present.flag($0) },
                .sideEffect,
                "a dry run changed a flag"
            )
        }
        turn.expect(outdated?.isSuccess != true, .basis, "an outdated If-Match was ignored")
        for (id, read) in earlyReads where read.status < 500 && !read.isStale {
            let revision = self.present.flag(id)?.revision.description ?? ""
            turn.expect(
                read.body["revision"].text == revision,
                .freshRead,
                "a node that had just started had revision \(read.body["revision"]) of \(id), not \(revision)"
            )
        }
        self.present = turn.after
        self.journal.note(turn)
        if let call, let answer, answer.isSuccess { self.roster.note(call, answer) }
        let errors = self.cluster.log.entries.dropFirst(logged)
        turn.expect(errors.isEmpty, .serverError, "\(errors)")
        turn.checkAnswers()
        turn.checkRights()
        turn.checkRollbacks()
        turn.checkSides()
        turn.checkWaiting()
        try turn.checkPeople(in: self)
        return turn
    }

    func get(_ path: String, as token: String = Roster.operatorID) throws -> Answer {
        try self.request("GET", path, .null, as: token)
    }

    /// Asks a node that has just started for all flags at once.
    private func readFromStartedNode() throws -> [(FlagID, Answer)] {
        guard self.startedNode != nil else { return [] }
        let connections = try FlagID.all.map {
            try self.cluster.open(
                "GET",
                $0.path,
                .null,
                as: VirtualCluster.operatorToken,
                at: self.startedNode
            )
        }
        return try zip(FlagID.all, connections).map { ($0, try self.answer(of: $1)) }
    }

    private func catchUp() throws {
        if self.startedNode.take() != nil { try self.cluster.waitUntilCurrent() }
    }

    /// The pages that the caller reads before an approval.
    private func review(_ call: Call) throws -> (effects: Answer, isInInbox: Bool)? {
        guard call.isApproval, let proposal = call.id.flatMap(self.present.proposal) else {
            return nil
        }
        let inbox = try self.get("/organizations/acme/inbox", as: call.token).body["proposals"]
            .items
        let effects = try self.get(
            "/environments/\(proposal.environment)/proposals?effects_of=\(proposal.id)",
            as: call.token
        )
        return (effects, inbox.contains { $0["id"].text == proposal.id.description })
    }

    private func send(_ call: Call, basedOn basis: UInt64? = nil) throws -> Answer {
        try self.request(call.method, call.address, call.body, as: call.token, basedOn: basis)
    }

    private func request(
        _ method: String,
        _ path: String,
        _ body: Value,
        as token: String,
        basedOn basis: UInt64? = nil
    ) throws -> Answer {
        let connection = try self.cluster.open(
            method,
            path,
            body,
            as: self.roster.tokens[token]?.secret ?? "",
            at: self.startedNode,
            basedOn: basis
        )
        return try self.answer(of: connection)
    }

    private func answer(of connection: VirtualConnection) throws -> Answer {
        let response = try self.cluster.response(of: connection)
        return Answer(
            status: response.status,
            body: try JSONReader.value(response.text),
            isStale: response.headers("bandera-stale") == ["true"]
        )
    }
}

extension VirtualCluster {
    /// Sends a request to the HTTP API without waiting.
    func open(
        _ method: String,
        _ path: String,
        _ body: Value,
        as secret: String,
        at node: UInt64? = nil,
        basedOn basis: UInt64? = nil
    ) throws -> VirtualConnection {
        var headers = ["authorization": "Bearer \(secret)", "content-type": "application/json"]
        headers["if-match"] = basis?.description
        return try self.open(
            method,
            "/api/v1\(path)",
            headers: headers,
            body: body == .null ? [] : Array(body.json.utf8),
            at: node
        )
    }
}
