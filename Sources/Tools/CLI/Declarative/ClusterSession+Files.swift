internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import Flags
internal import Service
internal import TimeZones

/// Files are planned by a node. The command line plans them itself, with the same module, if the node declines.
extension ClusterSession {
    /// The node's answer; `nil` if it declines, so that nothing has changed.
    ///
    /// That happens during an upgrade, and for files that a node does not read: those of several organizations,
    /// beyond its limits on requests and answers, or with errors, of which the command line then lists all. Other refusals are final.
    func served<Request: MethodRequest>(
        _ request: Request
    ) async throws(BanderaError) -> Request.Answer? {
        if let files = (request as? ApplyRequest)?.files, !FileLimits.node.admits(files) {
            return nil
        }
        do {
            return try await self.client.call(request)
        } catch {
            guard
                [.formatLevel, .invalidFile].contains(error.reason)
                    || error.status?.cause == .longHistory
                    || error.status?.code == .resourceExhausted
                        && [.unspecified, .tooLarge, .responseTooLarge].contains(error.reason)
            else { throw error }
            return nil
        }
    }

    /// Compares the files with the cluster, and prints the warnings about them.
    func plan(_ request: ApplyRequest) async throws -> FilePlan {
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
        let plan = try FilePlan(desired, from: current, for: request)
        self.announce(plan.warnings, about: desired.merged.subject)
        return plan
    }

    /// Refuses to undo a rollback, or the changes that others made after a file was exported.
    func check(_ plan: FilePlan) async throws {
        try ApplyPlan.checkRollbacks(in: plan.steps, from: plan.current)
        guard plan.hasExports, !plan.steps.isEmpty else { return }
        let (caller, cluster) = (try await self.client.whoAmI().actor, try await self.clusterName())
        for var search in plan.searches(by: caller, in: cluster) {
            while let request = search.next {
                search.take(try await self.client.audit(request).rows)
            }
            try search.check()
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

extension ChangeResponse {
    /// The steps in the answer to `Apply`.
    var steps: [ApplyStep] {
        let organization = String(self.subject.prefix { $0 != "/" && $0 != "," })
        return self.changes.map { ApplyStep($0, of: organization) }
    }
}
