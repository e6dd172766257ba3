internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import FlagStore
internal import Flags

/// A change of one object, with or without --dry-run.
struct Mutation: Sendable {
    /// In the infinitive, such as `create`.
    let action: String
    /// `flag` or an `ObjectHistoryRow.Kind`.
    let kind: String
    /// Its key or id.
    let name: String
    /// The organization; empty for the platform.
    let organization: String
    /// The environment; `nil` for objects of the whole organization.
    let environment: EnvironmentID?
    let command: Command
    /// The name in the history, if it differs from `name`.
    var recordedName: String?
    /// The revision of the object that the command is based on; `nil` if it was not read.
    var basis: Revision?
    /// Whether the caller tries again when the object was changed meanwhile.
    var isTriedAgain = false
    /// The environments that an object of the organization concerns.
    var places: [String] = []

    /// A change of an environment's flag, segment or release.
    init(
        _ action: String,
        _ kind: String = "flag",
        _ name: String,
        in environment: EnvironmentID,
        _ command: Command
    ) {
        self.action = action
        self.kind = kind
        self.name = name
        self.organization = environment.organization
        self.environment = environment
        self.command = command
    }

    /// A change of what belongs to an organization as a whole.
    init(
        _ action: String,
        _ kind: String,
        _ name: String,
        of organization: String,
        _ command: Command
    ) {
        self.action = action
        self.kind = kind
        self.name = name
        self.organization = organization
        self.environment = nil
        self.command = command
    }

    /// Makes the change, or only checks it for a dry run, and prints the result.
    @discardableResult
    func run(in session: ClusterSession, on terms: CommandTerms) async throws -> Revision {
        guard !self.needsChangeSet(on: terms) else {
            var terms = terms
            terms.basedOn = terms.basedOn ?? self.basis
            return try await ChangeRequest([self.command], of: self.organization, on: terms)
                .submit(in: session, on: terms).revision
        }
        return try await session.offeringProposal(on: terms) { terms in
            let response = try await self.write(in: session, on: terms)
            let answer = self.answer(response, on: terms)
            let isMade = !terms.isDryRun && !terms.isProposal && session.format == .table
            let made = isMade ? await self.differences(at: response.revision, in: session) : nil
            session.answer(
                WriteRendering.document(
                    answer,
                    of: self.command,
                    made: made,
                    recipients: await self.recipients(after: made ?? [], in: session),
                    isWide: session.settings.isWide
                )
            )
            if terms.isProposal, !terms.isDryRun, let environment {
                await session.printLink(toProposal: response.revision, in: environment)
            }
            return response.revision
        }
    }

    /// Whether the change can only wait as a change set.
    func needsChangeSet(on terms: CommandTerms) -> Bool {
        if case .removeSegment = self.command, terms.isProposal { return true }
        return !terms.at.isEmpty
    }

    /// The answer that is printed, with the action as the command line names it.
    func answer(_ response: WriteResponse, on terms: CommandTerms = CommandTerms()) -> WriteAnswer {
        var answer = WriteAnswer(
            self.command,
            isDryRun: terms.isDryRun,
            isProposal: terms.isProposal,
            response
        )
        answer.action = self.action
        answer.places = self.places
        return answer
    }

    /// Whether the stored fields that it has changed do not say who gets the flag.
    private func needsRecipients(_ made: [Difference]) -> Bool {
        guard made.contains(where: { $0.kind == "flag" }) else { return false }
        if case .createFlag(_, let flag) = self.command { return flag.enabled }
        return ["override", "rollout"].contains(self.action)
    }

    /// Who gets the flag now, if it is on.
    private func recipients(after made: [Difference], in session: ClusterSession) async -> String? {
        guard self.needsRecipients(made), let environment,
            let flag = try? await session.client.getFlag(FlagKey(self.name), in: environment).flag,
            self.action == "rollout" ? !flag.targeting.rules.isEmpty : flag.isServing
        else { return nil }
        return try? await FlagSurroundings(of: [flag], in: environment, session).recipients(
            of: flag
        )
    }

    /// The differences that the change has made; empty if they cannot be read.
    private func differences(
        at revision: Revision,
        in session: ClusterSession
    ) async -> [Difference] {
        await self.changes(since: Revision(max(revision.rawValue, 1) - 1), in: session)
            .filter { $0.revision == revision && $0.kind != ChangeSet.kind }
            .compactMap { try? Difference($0) }.filter { !$0.isEmpty }
    }

    /// Sends the change; if the object was changed in the meantime, the error lists how.
    func write(in session: ClusterSession, on terms: CommandTerms) async throws -> WriteResponse {
        do throws(FlagsError) {
            var patterns = PatternBudget.preliminary
            try patterns.check(self.command)
        } catch {
            throw CommandFailure.usage(error.message)
        }
        guard terms.at.isEmpty else {
            throw CommandFailure.usage("this change cannot be scheduled")
        }
        var terms = terms
        terms.basedOn = terms.basedOn ?? self.basis
        let mayLose =
            terms.asksBeforeLoss && !terms.isDryRun && !terms.isProposal && self.environment != nil
        if mayLose, Confirmation.isPossible {
            var trial = terms
            trial.isDryRun = true
            // The write itself reports a refusal.
            if let response = try? await session.client.write(trial.write(self.command)) {
                response.warnings.forEach(StandardStreams.warnOnce)
                try Confirmation.confirm(
                    response.effects,
                    of: [self.command],
                    in: self.command.place.map { [$0.description] } ?? []
                )
            }
        }
        do throws(BanderaError) {
            let response = try await session.client.write(terms.write(self.command))
            response.warnings.forEach(StandardStreams.warnOnce)
            if mayLose, !Confirmation.isPossible {
                response.effects.losses.forEach(StandardStreams.warnOnce)
            }
            return response
        } catch {
            guard error.code == .stale, !self.isTriedAgain, let basis = terms.basedOn else {
                throw error
            }
            let rows = await self.changes(since: basis, in: session)
            throw CommandFailure(
                .failed,
                code: FailureCode(error),
                "cannot \(self.action) \(self.kind) \(self.name): \(error.message)"
                    + rows.map { "\n" + $0.line }.joined(),
                next:
                    "check the \(self.recordedKind) again, and repeat the command with its current revision"
            )
        }
    }

    /// The changes of the object after `basis`; empty if they cannot be read.
    private func changes(since basis: Revision, in session: ClusterSession) async -> [AuditRow] {
        (try? await session.client.audit(self.history(since: basis)).rows) ?? []
    }

    /// Asks for the first changes of the object after `basis`.
    func history(since basis: Revision) -> AuditRequest {
        // The last approval also makes the change, whose subject only the proposal tells.
        let isDecision = self.kind == ObjectHistoryRow.Kind.proposal.rawValue
        return AuditRequest(
            organization: self.organization,
            environment: self.environment?.environment ?? "",
            kind: isDecision ? "" : self.recordedKind,
            subject: isDecision ? "" : self.recordedName ?? self.name,
            after: HistoryRowID(lastOf: basis).rawValue,
            limit: FileLimits.staleRowsMax
        )
    }

    /// Experiments and the start of a release are based on the revision of their flag.
    private var recordedKind: String {
        if case .startRelease = self.command { return "flag" }
        return self.kind == ObjectHistoryRow.Kind.experiment.rawValue ? "flag" : self.kind
    }

    /// Runs a command that makes a single change.
    static func run(
        _ options: ConnectionOptions,
        doing what: String,
        on terms: CommandTerms,
        _ make: (ClusterSession) async throws -> Mutation
    ) async throws {
        try await ClusterSession.run(options, doing: what) { session in
            try await make(session).run(in: session, on: terms)
        }
    }
}
