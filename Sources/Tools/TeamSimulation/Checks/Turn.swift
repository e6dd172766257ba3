internal import BanderaReleases
internal import FlagStore
internal import Flags

/// One step with all that the checks know about it.
struct Turn {
    private final class Findings {
        var all: [Violation] = []
        var ran: [(id: Revision, request: Journal.Request)]?
    }

    let step: Int
    /// Resolved; `nil` if only time passed or a node restarted.
    let call: Call?
    let answer: Answer?
    /// The answer to its dry run.
    let preview: Answer?
    /// The effects that the reviewer of a proposal saw.
    let review: Answer?
    /// Whether the proposal was in that reviewer's inbox.
    let wasInInbox: Bool
    let before: Observation
    let after: Observation
    /// Both as they were before the step.
    let roster: Roster
    let journal: Journal
    private let findings = Findings()

    var violations: [Violation] { self.findings.all }

    func expect(_ holds: Bool, _ check: Check, _ message: @autoclosure () -> String) {
        if !holds {
            self.findings.all.append(Violation(check: check, step: self.step, message: message()))
        }
    }

    /// The call, if it succeeded and did not wait.
    var done: Call? {
        self.answer?.isSuccess == true && self.call?.isImmediate == true ? self.call : nil
    }

    /// The same, or a proposal that has found nothing to change, and so can decide without approvals.
    var decided: Call? {
        self.done
            ?? (self.answer?.body["state"] == "unchanged" && self.call?.isScheduled == false
                ? self.call : nil)
    }

    /// The flags with a new revision.
    var edited: [FlagID] {
        FlagID.all.filter { self.before.flag($0)?.revision != self.after.flag($0)?.revision }
    }

    /// The flags in which something changed that evaluations read.
    var redefined: [FlagID] {
        self.edited.filter { id in
            guard let old = self.before.flag(id), let new = self.after.flag(id) else { return true }
            return new.changedFields(since: old).contains(where: Flag.evaluatedFields.contains)
        }
    }

    /// The flags that give somebody another value.
    var changed: [FlagID] { FlagID.all.filter { !self.moves(of: $0).isEmpty } }

    /// The users who get another value; the off value of a new flag counts as the default in the code.
    func moves(of id: FlagID) -> [(user: EvaluationContext, old: Value, new: Value)] {
        guard self.before[id] != self.after[id] else { return [] }
        let isNew = self.before.flag(id) == nil
        return zip(Population.users, zip(self.before[id], self.after[id])).map { ($0, $1.0, $1.1) }
            .filter { _, old, new in
                old != new && !(isNew && old == .null && new == self.after.offValue(id))
            }
    }

    /// The proposed and scheduled changes that were made in this step, with their approvals.
    var ran: [(id: Revision, request: Journal.Request)] {
        if let known = self.findings.ran { return known }
        let ran = self.journal.waiting
            .filter { self.after.hasRun($0.key) && !self.before.hasRun($0.key) }
            .sorted { $0.key < $1.key }.map { id, request in
                var request = request
                if let call = self.call, call.isApproval { request.approvers.append(call.token) }
                return (id, request)
            }
        self.findings.ran = ran
        return ran
    }

    /// The releases that went on to another step, as they were before.
    var advanced: [Release] {
        FlagID.all.compactMap { self.before.release(self.before.flag($0)?.release) }.filter {
            self.after.release($0.id)?.step ?? 0 > $0.step
        }
    }

    /// The release whose step the call approves or skips.
    var approvedRelease: Release? {
        guard let call = self.done, call.operation == .controlRelease,
            ["approve", "skip"].contains(call.name)
        else { return nil }
        return call.flag.flatMap { self.before.release(self.before.flag($0)?.release) }
    }

    /// Whether the step is a rollback or an undo of a flag.
    func takesBack(_ id: FlagID) -> Bool {
        guard let call = self.done, self.before.flag(id)?.isArchived == false else { return false }
        return [.emergencyRollback, .restoreFlag, .undo, .undoLast].contains(call.operation)
    }
}
