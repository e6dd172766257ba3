package import BanderaClientProtocol
internal import FlagStore
package import Flags

/// Searches the history for changes that steps would undo; its caller reads the rows that `next` asks for.
///
/// The caller's own changes do not count, nor do changes of fields that the file leaves as they
/// are: a file is often applied, edited and applied again.
package struct HistorySearch: Sendable {
    /// Words the changes that were found.
    typealias Wording = @Sendable (LaterChanges) -> FileFailure?

    private let steps: [ApplyStep]
    private let caller: String
    private let wording: Wording
    /// The steps by organization, environment, kind and subject.
    private var indices: [[String]: (step: Int, difference: Difference)] = [:]
    /// The open requests, the next one last.
    private var requests: [AuditRequest] = []
    private var found: [Int: [AuditRow]] = [:]

    init(
        _ steps: [ApplyStep],
        since revision: Revision,
        by caller: String,
        wording: @escaping Wording
    ) {
        (self.steps, self.caller, self.wording) = (steps, caller, wording)
        for (index, step) in steps.enumerated() {
            for stored in step.stored where stored.mayHaveChanged(since: revision) {
                self.indices[stored.recordedNames] = (index, stored.difference)
            }
        }
        var scopes = Set(self.indices.keys)
        if scopes.count > FileLimits.historiesReadMax {
            // Some credentials can read only the history of one environment.
            let whole = Set(scopes.filter { $0[1].isEmpty }.map { $0[0] })
            scopes = Set(scopes.map { [$0[0], whole.contains($0[0]) ? "" : $0[1], "", ""] })
        }
        self.requests = scopes.map { names in
            AuditRequest(
                organization: names[0],
                environment: names[1],
                kind: names[2],
                subject: names[3],
                after: HistoryRowID(lastOf: revision).rawValue,
                limit: names[3].isEmpty ? FileLimits.pageRows : FileLimits.staleRowsMax
            )
        }
    }

    /// The rows to read; `nil` when the search is complete.
    package var next: AuditRequest? { self.requests.last }

    /// Takes the rows that `next` asked for.
    ///
    /// - Parameter sets: the organization's; the changes of a schedule count also if it is the caller's.
    package mutating func take(_ rows: [AuditRow], among sets: [ChangeSet]) {
        guard var request = self.requests.popLast(), let last = rows.last else { return }
        let schedules = sets.filter {
            $0.state == .applied && $0.at != nil && $0.source != FilePlan.source
        }
        let isScheduled = { (revision: Revision) in
            schedules.contains { ($0.firstRevision...$0.revision).contains(revision) }
        }
        var isFound = false
        for row in rows
        where !Principal(row.actor).actor.isSame(as: self.caller) || isScheduled(row.revision) {
            // Objects of a whole organization are asked for without an environment.
            let found = [row.environment, ""].compactMap {
                self.indices[[request.organization, $0, row.kind, row.subject]]
            }.first
            guard let (index, difference) = found, difference.touches(row) else { continue }
            self.found[index, default: []].append(row)
            isFound = true
        }
        // The first changes of one object are enough.
        guard request.subject.isEmpty || !isFound else { return }
        request.after = last.id
        self.requests.append(request)
    }

    /// Refuses the steps if changes were found.
    package func check() throws(FileFailure) {
        let items = self.found.sorted { $0.key < $1.key }.map {
            LaterChanges.Item(name: self.steps[$0.key].fullName, rows: $0.value)
        }
        if let failure = self.wording(LaterChanges(items: items)) { throw failure }
    }
}

extension ApplyStep {
    /// The organization, the environment, the kind and the subject of the object in the history.
    fileprivate var recordedNames: [String] {
        var subject = self.difference.subject
        if case .putEnvironment(let item)? = self.commands.first { subject = item.id.environment }
        return [
            self.organization, self.environment?.environment ?? "", self.difference.kind, subject,
        ]
    }

    /// Whether the object may have been changed or removed after `revision`.
    fileprivate func mayHaveChanged(since revision: Revision) -> Bool {
        // Flags are archived, never removed: one that does not exist never did.
        self.action == .create ? self.difference.kind != "flag" : self.basis > revision
    }
}
