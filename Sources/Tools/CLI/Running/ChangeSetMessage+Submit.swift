internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import TimeZones

extension ChangeSetMessage {
    /// Makes, plans, proposes or schedules the changes, and prints the result.
    ///
    /// On a terminal it asks before users lose a feature, and then makes only the changes of that plan.
    @discardableResult
    func submit(in session: ClusterSession, on terms: CommandTerms) async throws -> ChangeResponse {
        try await session.offeringProposal(on: terms) { try await self.send(in: session, on: $0) }
    }

    /// The environments that it would change.
    func plannedEnvironments(
        in session: ClusterSession,
        on terms: CommandTerms
    ) async throws -> [String] {
        var trial = self
        trial.take(terms)
        trial.terms.isDryRun = true
        return try await session.client.call(trial).environments
    }

    /// The environments that it names, such as `acme/production`.
    private var environments: [String] {
        let names: [String] =
            switch self {
            case let request as ChangeRequest:
                request.changes.compactMap(\.command.place?.environment)
            case let request as SwitchFlagRequest: [request.environment]
            case let request as EditSegmentRequest: [request.environment]
            case let request as UndoRequest: [request.environment]
            case let request as PromoteRequest: [request.to]
            default: []
            }
        return Set(names).subtracting([""]).sorted().map { "\(self.organization)/\($0)" }
    }

    /// As in `ScheduleRendering`.
    private var stop: String? {
        if let retry = self as? RetryReleaseRequest { return "release abort \(retry.key)" }
        switch (self as? ChangeRequest)?.changes.last?.command {
        case .startRelease(_, let key, _): return "release abort \(key)"
        case .tenancy(let command):
            if case .startExperiment(_, let key, _) = command.kind {
                return "experiment stop \(key)"
            }
            return nil
        default: return nil
        }
    }

    private func send(
        in session: ClusterSession,
        on terms: CommandTerms
    ) async throws -> ChangeResponse {
        var request = self
        request.take(terms)
        let mayLose = terms.asksBeforeLoss && !terms.isDryRun && !terms.isProposal
        if mayLose, Confirmation.isPossible {
            var trial = request
            trial.terms.isDryRun = true
            let plan = try await session.callShowingProgress(trial)
            // The write itself reports missing approvals.
            if plan.approvals == 0 {
                plan.warnings.forEach(StandardStreams.warnOnce)
                let commands = (self as? ChangeRequest)?.changes.map(\.command) ?? []
                try Confirmation.confirm(plan.effects, of: commands, in: plan.environments)
                request.terms.confirm(plan)
            }
        }
        let response = try await session.callShowingProgress(request)
        response.warnings.forEach(StandardStreams.warnOnce)
        if mayLose, !Confirmation.isPossible {
            response.effects.losses.forEach(StandardStreams.warnOnce)
        }
        let zone = response.at == nil ? .utc : await session.displayZone(of: self.organization)
        session.answer(
            ScheduleRendering(zone: zone, requested: self.environments, stop: self.stop).document(
                response,
                isWide: session.settings.isWide
            )
        )
        if response.state == ChangeSet.State.proposed.rawValue,
            let place = response.changes.lazy.compactMap({
                try? EnvironmentID(parsing: $0.environment)
            }).first
        {
            await session.printLink(toProposal: response.id, in: place)
        }
        return response
    }
}

extension ChangeSetMessage {
    /// Takes the terms of a command; in a list of changes, each has its own basis.
    mutating func take(_ terms: CommandTerms) {
        let listed = self.terms.listed
        self.terms = terms.change
        self.terms.listed = listed
        if self is ChangeRequest { self.terms.basedOn = nil }
    }
}

extension ChangeRequest {
    /// A request for commands, each with the terms that concern a single write.
    init(_ commands: [Command], of organization: String, on terms: CommandTerms) {
        var own = terms
        own.change = ChangeTerms(basedOn: terms.basedOn)
        let writes = commands.map(own.write)
        self.init(organization: organization, changes: writes, terms: ChangeTerms())
    }
}

extension ClusterSession {
    /// The time zone in which an organization's times are shown; UTC if it cannot be read.
    func displayZone(of organization: String) async -> TimeZoneRules {
        (try? await OrganizationTime.zone(of: organization, in: self)) ?? .utc
    }

    /// The same for a table; JSON has UTC, and needs no call.
    func tableZone(of organization: String) async -> TimeZoneRules {
        self.format == .table ? await self.displayZone(of: organization) : .utc
    }

    /// The time zones of organizations, by ID; one that is missing stands for UTC.
    func displayZones(of organizations: Set<String>) async -> [String: TimeZoneRules] {
        guard let first = organizations.first else { return [:] }
        guard organizations.count > 1 else { return [first: await self.displayZone(of: first)] }
        guard let found = try? await self.client.tenancy(organization: "").organizations else {
            return [:]
        }
        let shown = found.filter { organizations.contains($0.id) && !$0.timeZone.isEmpty }
        var zones: [String: TimeZoneRules] = [:]
        for (name, owners) in Dictionary(grouping: shown, by: \.timeZone) {
            let zone = try? OrganizationTime.named(name)
            for owner in owners { zones[owner.id] = zone }
        }
        return zones
    }

    /// A change set, with its plan if it still waits.
    func changeSet(_ id: Revision, of organization: String) async throws -> ChangeSetsResponse {
        var request = ChangeSetsRequest(organization: organization)
        (request.id, request.includeFinished) = (id, true)
        return try await self.client.call(request)
    }
}
