internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Declarative
internal import Flags
internal import Service
internal import TimeZones

/// Files are planned by a node. The command line plans them itself, with the same module, if the node declines.
extension ClusterSession {
    /// The node's answer; `nil` if it declines, so that nothing has changed.
    ///
    /// That happens during an upgrade, and for files that a node does not read: those of several organizations,
    /// beyond its limits on requests and answers, or with errors, of which the command line then lists all. Other refusals are final,
    /// as are all for a named source, whose last files only a node has.
    func served<Request: MethodRequest>(
        _ request: Request
    ) async throws(BanderaError) -> Request.Answer? {
        if let files = request as? ApplyRequest {
            guard files.sourceName.isEmpty else {
                return try await self.callShowingProgress(request)
            }
            guard FileLimits.node.admits(files.files) else { return nil }
        }
        do {
            return try await self.callShowingProgress(request)
        } catch {
            guard
                [.formatLevel, .invalidFile].contains(error.reason)
                    || error.status?.exceedsNodeLimits == true
            else { throw error }
            return nil
        }
    }

    /// Compares the files with the cluster, and prints the warnings about them.
    ///
    /// - Returns: the plan, and its searches for changes that others made after an export.
    func plan(_ request: ApplyRequest) async throws -> (plan: FilePlan, searches: [HistorySearch]) {
        let files = try DeclarativeFile.parse(request.files, within: .local)
        var desired = try DesiredFiles(files, for: request)
        var zones: [String: TimeZoneRules] = [:]
        for id in desired.merged.zoned {
            let own = desired.merged.organizations.first { $0.id == id }?.timeZone ?? ""
            zones[id] =
                own.isEmpty ? try await self.readableZone(of: id) : try OrganizationTime.named(own)
        }
        if !zones.isEmpty { desired = try DesiredFiles(files, for: request, zones: zones) }
        let current = try await CurrentState(for: desired.merged, from: self.client)
        let all = try FilePlan(desired, from: current, for: request)
        var cluster: String?
        var searches: [HistorySearch] = []
        if all.hasExports, !all.steps.isEmpty {
            cluster = try await self.clusterName()
            searches = all.searches(by: try await self.client.whoAmI().actor, in: cluster)
        }
        var warnings: [String] = []
        var plan = try all.keeping(
            request.overwrites ? [:] : try await self.drift(of: all, in: cluster, &warnings)
        )
        plan.warnings += warnings
        self.announce(plan.warnings, about: desired.merged.subject)
        return (plan, searches)
    }

    /// Asks a node which differences its rollbacks and schedules protect, by organization.
    private func drift(
        of plan: FilePlan,
        in cluster: String?,
        _ warnings: inout [String]
    ) async throws -> [String: [FileDrift]] {
        var drift: [String: [FileDrift]] = [:]
        for owner in Set(plan.steps.map(\.organization)).sorted() {
            var request = ApplyRequest(
                organization: owner,
                files: [],
                comparesOnly: true,
                terms: ChangeTerms()
            )
            request.terms.at = plan.request.terms.at
            request.terms.isDryRun = true
            let differences = plan.differences(of: owner, in: cluster)
            for batch in differences.batches(of: FileLimits.node.bytes / 8) {
                request.differences = batch
                var answer: ChangeResponse?
                do throws(BanderaError) { answer = try await self.client.call(request) } catch {
                    guard error.reason == .formatLevel else { throw error }
                }
                // A node of an earlier release lacks the method, or sees a request without files.
                guard let answer, answer.state == ChangeResponse.planned else {
                    try plan.refuseArchived()
                    return drift
                }
                drift[owner, default: []] += answer.drift
                warnings += answer.warnings.filter { !warnings.contains($0) }
            }
        }
        for (owner, stored) in drift {
            let causes = plan.joining(
                FileDrift.causes(of: stored),
                of: owner,
                keepsWholeLists: true
            )
            drift[owner] = FileDrift.list(causes, of: owner)
        }
        return drift
    }

    /// Refuses to undo an emergency rollback, or the changes that others made after a file was exported.
    func check(_ plan: FilePlan, _ searches: [HistorySearch]) async throws {
        try ApplyPlan.checkRollbacks(in: plan.steps, from: plan.current)
        for var search in searches {
            let sets = try await self.schedules(of: search.next?.organization ?? "")
            while let request = search.next {
                search.take(try await self.client.audit(request).rows, among: sets)
            }
            try search.check()
        }
    }

    /// All schedules of an organization, also those that have run; a node of an earlier release has none.
    private func schedules(of organization: String) async throws(BanderaError) -> [ChangeSet] {
        var request = ChangeSetsRequest(organization: organization)
        (request.scheduled, request.includeFinished) = (true, true)
        do { return try await self.client.portions(request).changeSets } catch {
            guard error.reason == .formatLevel else { throw error }
            return []
        }
    }

    /// Prints warnings, and tells a person who reads JSON what the files are about; tables contain it.
    func announce(_ warnings: [String], about subject: String) {
        warnings.forEach(StandardStreams.warnOnce)
        guard self.format == .json, StandardStreams.isErrorTerminal else { return }
        StandardStreams.error("comparing the file with \(subject)\n")
    }

    /// Exports from the answers of other methods.
    func export(_ request: ExportRequest) async throws -> ExportResponse {
        var state = CurrentState()
        if request.all {
            let owner = request.environment.organization
            let tenancy = try await self.client.tenancy(organization: owner)
            state.read(at: tenancy.revision)
            for item in tenancy.organizations { state.organizations[item.id] = item }
            for item in tenancy.environments {
                state.environments[item.id] = item
                try await state.load(item.id, from: self.client)
            }
            for item in tenancy.plans { state.plans[item.id] = item }
            for item in try await self.client.companies(of: owner) {
                state.companies[item.id] = item
            }
        } else {
            try await state.load(request.environment, from: self.client)
        }
        try await state.loadExperiments(from: self.client)
        var cluster = try? await self.client.status().cluster
        if cluster == nil,
            try await self.client.whoAmI().authority.permits(.readHistory, in: request.environment)
        {
            cluster = ""
        }
        return try ExportDocument.response(to: request, from: state, in: cluster)
    }

    /// Refuses credentials that cannot read an organization's time zone: dates would be read in UTC.
    private func readableZone(of organization: String) async throws -> TimeZoneRules {
        guard let zone = try await OrganizationTime.knownZone(of: organization, in: self) else {
            throw CommandFailure(
                .unauthorized,
                FileTexts.zoneHidden(organization),
                next: FileTexts.nextZoneHidden
            )
        }
        return zone
    }

    /// The name of the cluster; `nil` if the credentials cannot read its status.
    private func clusterName() async throws(BanderaError) -> String? {
        do {
            return try await self.client.status().cluster
        } catch {
            guard error.code == .unauthorized else { throw error }
            return nil
        }
    }
}

extension ApplyRequest {
    /// A node's refusal; for invalid files, all of their errors, each with its line.
    func failure(_ refusal: BanderaError) -> any Error {
        do {
            if refusal.reason == .invalidFile {
                _ = try DesiredFiles(DeclarativeFile.parse(self.files, within: .local), for: self)
            }
            return refusal.status?.fileFailure ?? refusal
        } catch {
            return error
        }
    }
}

extension ChangeResponse {
    /// The steps in the answer to `Apply`.
    var steps: [ApplyStep] {
        let organization = String(self.subject.prefix { $0 != "/" && $0 != "," })
        return self.changes.map { ApplyStep($0, of: organization) }
    }
}
