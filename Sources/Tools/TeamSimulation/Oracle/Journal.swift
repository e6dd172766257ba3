internal import BanderaReleases
internal import FlagStore
internal import Flags

/// The team's memory of its own actions.
struct Journal {
    /// A proposed or scheduled change, or a release.
    struct Request {
        let step: Int
        var call: Call
        /// The tokens of those who approved it.
        var approvers: [String] = []
        /// The IDs that it adds to a list or removes, as its plan has shown them.
        var listed: [String] = []
        /// Those for which only an earlier schedule makes it a change.
        var awaited: Set<String> = []
        /// The IDs that somebody has kept from flags since, for its switch or its list, whether or not they were so already.
        var overruled: Set<String> = []
    }

    /// The answers, by the number of their step.
    private(set) var answers: [Int: Value] = [:]
    /// The changes that were proposed or scheduled, by ID.
    private(set) var waiting: [Revision: Request] = [:]
    /// The tokens of those who approved, by release and step.
    private(set) var stepApprovers: [Revision: [UInt32: [String]]] = [:]
    /// The calls that started or took over releases, with their approvals.
    private(set) var releases: [Revision: Request] = [:]
    /// The flags whose gain by a waiting change some answer has named, by its ID, and whether one gave a share.
    private(set) var announced: [Revision: [String: Bool]] = [:]
    /// The steps that changed each flag at once.
    private(set) var changes: [FlagID: [Int]] = [:]
    /// The states of flags, by their revisions.
    private(set) var versions: [Revision: Flag] = [:]
    /// The step that took a flag back, until somebody changes it knowingly.
    private(set) var takenBack: [FlagID: Int] = [:]
    private(set) var files = FileJournal()
    private(set) var stops = StopJournal()
    private(set) var exports: [Int] = []
    /// The last call that succeeded, if nothing has happened since.
    private(set) var last: (call: Call, answer: Value, before: Observation)?
    /// The commands that the last step's answer has suggested.
    private(set) var lastAdvice: [String] = []
    /// The names that were erased, and that nobody has used since.
    private(set) var erased: Set<String> = []

    private mutating func noteReleases(_ turn: Turn) {
        for id in FlagID.all {
            guard let release = turn.after.flag(id)?.release else { continue }
            if release != turn.before.flag(id)?.release {
                // Of several changes in one step, any can have started it.
                let ran = turn.ran
                self.releases[release] =
                    ran.count > 1
                    ? nil
                    : ran.first?.request ?? turn.call.map { Request(step: turn.step, call: $0) }
            } else if let call = turn.done, call.name == "resume", call.flag == id,
                let old = self.releases[release]
            {
                if turn.roster.mayRelease(by: old.call, in: id.name) {
                    self.releases[release]?.approvers.append(call.token)
                } else {
                    self.releases[release]?.call.token = call.token
                }
            }
        }
    }

    /// - Parameter own: the waiting change that the answer describes.
    private mutating func noteAnnouncements(in answer: Answer, to own: Revision?) {
        let texts =
            (answer.body["warnings"].items + answer.body["effects"].items.map { $0["message"] })
            .map(\.text)
        for key in FlagID.keys {
            // An emergency names such a schedule, and does not wait for its effects.
            let signs = ["get flag \(key)", "was planned with the change of flag \(key) "]
            for text in texts where signs.contains(where: text.contains) {
                for id in self.waiting.keys where id == own || text.contains("set \(id),") {
                    let hadShare = self.announced[id]?[key] == true
                    self.announced[id, default: [:]][key] = hadShare || !text.contains("some users")
                }
            }
        }
    }

    /// The latest decision about an ID holds; a schedule and an undo are none.
    private mutating func noteReversedIDs(_ turn: Turn) {
        guard turn.call != nil else { return }
        if let call = turn.done, call.isStop, let ids = call.switchedIDs {
            for (id, request) in self.waiting where request.call.flag == call.flag {
                self.waiting[id]?.overruled.formUnion(ids)
            }
        }
        if let call = turn.decided, case let ids = turn.repeatedBlocks, !ids.isEmpty {
            let opposite: Operation =
                call.operation == .addToSegment ? .removeFromSegment : .addToSegment
            for (id, request) in self.waiting
            where request.call.operation == opposite
                && request.call.segment.map({ $0 == call.segment ?? ("", "") }) == true
            {
                self.waiting[id]?.listed.removeAll(where: ids.contains)
                if call.operation != .excludeFromSegment {
                    self.waiting[id]?.overruled.formUnion(ids)
                }
            }
        }
        for (id, request) in self.waiting where !request.listed.isEmpty {
            let reversed = turn.ids(reversing: request.call).subtracting(request.awaited)
            guard !reversed.isEmpty, !turn.hasUndone else { continue }
            self.waiting[id]?.listed.removeAll(where: reversed.contains)
        }
    }

    mutating func note(_ turn: Turn) {
        self.noteReleases(turn)
        self.files.note(turn)
        self.stops.note(turn)
        self.noteReversedIDs(turn)
        self.lastAdvice = turn.answer?.suggestions ?? []
        for id in turn.edited {
            if let flag = turn.after.flag(id) { self.versions[flag.revision] = flag }
            // An edit of a flag that stays rolled back neither renews its rollback nor ends it.
            let stays = [turn.before, turn.after].allSatisfy { $0.flag(id)?.status == .rolledBack }
            if turn.redefined.contains(id), !stays {
                self.takenBack[id] = turn.takesBack(id) ? turn.step : nil
            }
        }
        guard let call = turn.call, let answer = turn.answer else {
            self.last = nil
            return
        }
        guard answer.isSuccess else { return }
        var body = answer.body
        if call.operation == .exportFile {
            self.exports.append(turn.step)
        } else if body["id"].kind != .number {
            body = body.setting("id", to: body["revision"])
        }
        let id = UInt64(body["id"].text).map { Revision($0) }
        self.answers[turn.step] = body
        self.last = (call, body, turn.before)
        self.erased = self.erased.filter { !call.description.lowercased().contains($0) }
        if call.operation == .erasePerson {
            let name = call.body["name"].text
            self.erased.insert(name)
            for (revision, flag) in self.versions where flag.labels.owner == name {
                self.versions[revision]?.labels.owner = "erased-\(body["revision"].text)"
            }
        }
        for flag in turn.edited { self.changes[flag, default: []].append(turn.step) }
        if !call.isImmediate, body["state"] != "unchanged", let id, self.waiting[id] == nil {
            let list = call.operation == .excludeFromSegment ? "excluded" : "included"
            let lists = ["before", "after"].map { side in
                Set(body["changes"].items.flatMap { $0[side][list].items }.map(\.text))
            }
            let listed = call.body["ids"].items.map(\.text).filter(
                lists[0].symmetricDifference(lists[1]).contains
            )
            let present = listed.isEmpty ? [] : turn.before.list(editedBy: call)
            let awaited = listed.filter {
                present.contains($0) == (call.operation != .removeFromSegment)
            }
            self.waiting[id] = Request(
                step: turn.step,
                call: call,
                listed: listed,
                awaited: Set(awaited)
            )
        }
        // Files schedule the rest of each schedule that they overrule, in the name of their sender.
        for set in turn.after.store.changeSets(of: "acme")
        where call.hasSource && set.id > turn.before.store.applied && set.id != id {
            guard let at = set.at else { continue }
            var rest = call
            // It has the edits of an older commit.
            if call.isLaunch { rest.body = .null }
            rest.query.removeAll { $0 == "proposal" || $0.hasPrefix("at=") }
            rest.query += ["at=\(at.rfc3339)"] + (set.isReviewed ? ["proposal"] : [])
            self.waiting[set.id] = Request(step: turn.step, call: rest)
            for (old, gains) in self.announced
            where turn.before.changeSet(old)?.at == at
                && turn.after.changeSet(old)?.isWaiting == false
            {
                self.announced[set.id, default: [:]].merge(gains) { $0 || $1 }
            }
        }
        self.noteAnnouncements(in: answer, to: call.isImmediate ? nil : id)
        if call.isApproval, let id = call.id { self.waiting[id]?.approvers.append(call.token) }
        if let release = turn.approvedRelease {
            self.stepApprovers[release.id, default: [:]][release.step, default: []].append(
                call.token
            )
        }
    }
}

extension Call {
    /// Whether it applies the `LaunchFile`.
    var isLaunch: Bool { self.body["segments"] != .null && self.body["exported"] == .null }

    /// The rollout in that file.
    var launchShare: Value { self.body["flags"].items.first?["rollout_percentage"] ?? .null }

    /// The entries of a file from git, or of an import, by their flags.
    var entries: [FlagID: Value] {
        guard self.operation == .applyFile, self.body["exported"] == .null, !self.isLaunch else {
            return [:]
        }
        let name = String(self.path.split(separator: "/")[2])
        guard !self.isImport else { return [FlagID(name: name, key: "moved"): self.body] }
        return Dictionary(
            uniqueKeysWithValues: self.body["flags"].items.map {
                (FlagID(name: name, key: $0["key"].text), $0)
            }
        )
    }
}
