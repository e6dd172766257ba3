internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// Changes that others made after a file was exported, and that applying the file would undo.
struct LaterChanges: Equatable, Sendable {
    /// An object and its changes, the earliest first.
    struct Item: Equatable, Sendable {
        /// The full name.
        let name: String
        let rows: [AuditRow]
    }

    var items: [Item] = []

    /// Finds the changes of the objects in `steps`.
    ///
    /// The caller's own changes do not count, nor do changes of fields that the file leaves as they
    /// are: a file is often applied, edited and applied again. A file from another cluster has no
    /// revision of this one.
    init(
        of steps: [ApplyStep],
        since origin: ExportOrigin?,
        in session: ClusterSession
    ) async throws {
        guard let origin, !steps.isEmpty else { return }
        if !origin.cluster.isEmpty, let cluster = try await session.clusterName() {
            guard cluster.isSame(as: origin.cluster) else { return }
        }
        let caller = try await session.client.whoAmI().actor
        let candidates = steps.indices.filter { steps[$0].mayHaveChanged(since: origin.revision) }
        var rows: [Int: [AuditRow]] = [:]
        if candidates.count <= ProgramLimits.historiesReadMax {
            for index in candidates {
                guard let request = steps[index].history(since: origin.revision) else { continue }
                rows[index] = try await Self.rows(request, session) { row in
                    !RecordedActor(row.actor).actor.isSame(as: caller)
                        && steps[index].difference.touches(row)
                }
            }
        } else {
            rows = try await Self.rows(of: steps, candidates, since: origin.revision, session) {
                !RecordedActor($0.actor).actor.isSame(as: caller)
            }
        }
        self.items = rows.filter { !$0.value.isEmpty }.sorted { $0.key < $1.key }.map {
            Item(name: steps[$0.key].fullName, rows: $0.value)
        }
    }

    init(items: [Item]) { self.items = items }

    /// The first rows of one object that `isWanted` accepts; empty if there are none.
    private static func rows(
        _ request: AuditRequest,
        _ session: ClusterSession,
        where isWanted: (AuditRow) -> Bool
    ) async throws -> [AuditRow] {
        var request = request
        while true {
            let rows = try await session.client.audit(request).rows
            let wanted = rows.filter(isWanted)
            guard wanted.isEmpty, let last = rows.last else { return wanted }
            request.after = last.id
        }
    }

    /// The same for many objects: reads the whole history of their environments once.
    private static func rows(
        of steps: [ApplyStep],
        _ candidates: [Int],
        since revision: Revision,
        _ session: ClusterSession,
        where isWanted: (AuditRow) -> Bool
    ) async throws -> [Int: [AuditRow]] {
        var places: [[String]: Int] = [:]
        for index in candidates {
            guard let request = steps[index].history(since: revision) else { continue }
            let names = [request.organization, request.environment, request.kind, request.subject]
            places[names] = index
        }
        var found: [Int: [AuditRow]] = [:]
        // Some credentials can read only the history of one environment.
        let whole = Set(places.keys.filter { $0[1].isEmpty }.map { $0[0] })
        for scope in Set(places.keys.map { [$0[0], whole.contains($0[0]) ? "" : $0[1]] }) {
            let organization = scope[0]
            var request = AuditRequest(
                organization: organization,
                environment: scope[1],
                after: AuditRow.lastID(of: revision),
                limit: ProgramLimits.pageRows
            )
            while true {
                let rows = try await session.client.audit(request).rows
                for row in rows where isWanted(row) {
                    // Objects of a whole organization are asked for without an environment.
                    let index = [row.environment, ""].lazy.compactMap {
                        places[[organization, $0, row.kind, row.subject]]
                    }.first
                    guard let index, steps[index].difference.touches(row) else { continue }
                    found[index, default: []].append(row)
                }
                guard let last = rows.last else { break }
                request.after = last.id
            }
        }
        return found
    }

    /// The error that lists the changes; `nil` if there are none.
    func failure(_ path: String, _ origin: ExportOrigin?) -> CommandFailure? {
        guard let origin, let last = self.items.flatMap(\.rows).map(\.revision).max() else {
            return nil
        }
        return CommandFailure(
            .failed,
            "cannot apply \(path): since it was exported at revision \(origin.revision), others "
                + self.listing,
            next: "export again and repeat your edits; to overwrite these changes, set 'revision' "
                + "under 'exported' in the file to \(last)"
        )
    }

    /// The same for a file that was exported from `source`, and names the environment `target`.
    func failure(
        _ path: String,
        from source: EnvironmentID?,
        to target: EnvironmentID
    ) -> CommandFailure? {
        guard !self.items.isEmpty else { return nil }
        return CommandFailure(
            .failed,
            "cannot apply \(path): it was exported from \(source?.description ?? "another environment"), "
                + "and in \(target) others " + self.listing,
            next:
                "\(Texts.promotion(from: source, to: target)); to overwrite these changes, remove "
                + "'exported' from the file"
        )
    }

    private var listing: String {
        let listed = self.items.prefix(Int(ProgramLimits.staleRowsMax))
        let lines = listed.flatMap { [$0.name] + $0.rows.map(AuditRendering.line) }
        let rest = self.items.count - listed.count
        let objects = self.items.count == 1 ? "1 object" : "\(self.items.count) objects"
        return "changed \(objects) that it would change back; nothing was changed\n"
            + (lines + (rest > 0 ? ["and \(rest) more"] : [])).joined(separator: "\n")
    }

    /// Refuses the steps of a file if they change back changes of others that its export does not have.
    static func check(
        _ file: DesiredFiles.Part,
        _ steps: [ApplyStep],
        from current: CurrentState,
        in session: ClusterSession
    ) async throws {
        guard let origin = file.state.exported else { return }
        var own = steps.filter(file.causes)
        for place in file.state.places where !origin.covers(place) {
            // The export has none of this environment's changes; a new object undoes none.
            let changes = try await LaterChanges(
                of: own.filter { $0.environment == place && $0.action != .create },
                since: ExportOrigin(cluster: "", revision: .zero),
                in: session
            )
            let source = current.environments.keys.first {
                ExportOrigin.fingerprint($0.description) == origin.source
            }
            if let failure = changes.failure(file.path, from: source, to: place) { throw failure }
            own.removeAll { $0.environment == place }
        }
        let changes = try await LaterChanges(of: own, since: origin, in: session)
        if let failure = changes.failure(file.path, origin) { throw failure }
    }
}

extension ClusterSession {
    /// The name of the cluster; `nil` if the credentials cannot read its status.
    func clusterName() async throws(BanderaError) -> String? {
        do {
            return try await self.client.status().cluster
        } catch {
            guard error.code == .unauthorized else { throw error }
            return nil
        }
    }
}

extension Difference {
    /// Whether it changes a field that the change in `row` changed, too.
    func touches(_ row: AuditRow) -> Bool {
        // What cannot be read may have changed anything.
        guard let other = try? Difference(row) else { return true }
        var fields = Set(other.fields)
        // Only the start and the end of an experiment change the salt. A winner makes temporary
        // values permanent without changing them, and an export does not contain those.
        if fields.contains(Flag.Field.salt.rawValue[...]) {
            fields.formUnion(Flag.experimentFields.map { $0.rawValue[...] })
        }
        return self.fields.contains { $0.isEmpty || fields.contains($0) || fields.contains("") }
    }

    /// The members of the object that differ; an empty name stands for the whole object.
    private var fields: [Substring] {
        self.entries.map { $0.path.prefix { $0 != "/" && $0 != "[" } }
    }
}

extension ApplyStep {
    /// Asks for the changes of the object after `revision`.
    fileprivate func history(since revision: Revision) -> AuditRequest? {
        self.commands.first.map { self.mutation($0).history(since: revision) }
    }

    /// Whether the object may have been changed or removed after `revision`.
    fileprivate func mayHaveChanged(since revision: Revision) -> Bool {
        // Flags are archived, never removed: one that does not exist never did.
        self.action == .create ? self.difference.kind != "flag" : self.basis > revision
    }
}
