internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera evaluate`.
struct EvaluateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "evaluate",
        abstract: "Evaluate a flag for a user.",
        discussion: """
            The output is the value and the reason for it; -o wide adds the node and the revision.

              bandera evaluate crm_advanced_features --user ana --plan PREMIUM \\
                --role ADMIN --user-region CO --served-by CO

            By default, the node evaluates with the data that it has, which can be slightly behind \
            the leader. Use --at-least to wait until the node has a revision, or --linearizable to \
            include all changes that were confirmed before. Both wait up to --timeout.

            Use --as-of to evaluate an earlier revision of the flags and segments, and --at to \
            evaluate for a different time.

            JSON fields: environment, key, value, variant, reason, error_code, revision, node, \
            region, routed, stale (the node is behind the cluster); with --explain also \
            explanation (steps, evaluation, unknown_operators).
            """
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var who: ContextOptions

    @Option(
        name: .customLong("served-by"),
        help: ArgumentHelp(
            "Evaluate on a node of this region (default: the connected node).",
            valueName: "region"
        )
    )
    var servedBy: String = ""

    @Option(
        name: .customLong("at-least"),
        help: ArgumentHelp(
            "Wait until the node has this revision. Commands that change a flag print it.",
            valueName: "revision"
        )
    )
    var atLeast: UInt64?

    @ArgumentParser.Flag(help: "Show each step of the evaluation.")
    var explain = false

    @OptionGroup var past: PastOptions
    @OptionGroup var freshness: FreshnessOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        let context = try self.who.context()
        let time = try await self.past.time(self.connection)
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("evaluate", "flag \(key)")
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            let request = EvaluateRequest(
                environment: environment,
                key: key,
                context: context,
                region: self.servedBy,
                atLeast: Revision(self.atLeast ?? 0),
                isLinearizable: self.freshness.linearizable,
                wantsExplanation: self.explain,
                asOf: self.past.revision,
                time: time
            )
            self.who.warnOfRegion(in: self.connection, session)
            let response = try await self.answer(request, in: session)
            await self.warnOfFallback(response, session.client)
            try await Self.expectValue(response, of: key, isPast: self.past.isPast, session)
        }
    }

    /// Evaluates, and prints the result; for people, with the reason in a sentence.
    private func answer(
        _ request: EvaluateRequest,
        in session: ClusterSession
    ) async throws -> EvaluateResponse {
        guard session.format == .table, !session.settings.isWide, !self.explain else {
            let response = try await session.client.evaluate(request)
            session.answer(EvaluationRendering.document(request.document(of: response)))
            return response
        }
        var explained = request
        explained.wantsExplanation = true
        let response: EvaluateResponse
        do throws(BanderaError) {
            response = try await session.client.evaluate(explained)
        } catch {
            // The token of a browser gets values, but no steps.
            guard error.code == .unauthorized else { throw error }
            response = try await session.client.evaluate(request)
        }
        let state = response.explanation?.steps.last
        let surroundings = await FlagSurroundings(
            schedulesOf: request.environment,
            showsTimes: state?.name == "state"
                && state?.inputs.contains { ["start", "end"].contains($0.name) } == true,
            session
        )
        var notes =
            surroundings.nextChange(of: request.key).map {
                ["the flag \($0), which this answer does not include"]
            } ?? []
        if !self.servedBy.isEmpty || self.atLeast != nil {
            notes.append(
                "served by \(EvaluationRendering.origin(of: response)), at revision \(response.revision)"
            )
        }
        let text = EvaluationRendering.summary(response, in: surroundings.zone, notes: notes)
        session.answer(Document(text: text, json: request.document(of: response)))
        return response
    }

    /// Warns if the answer does not come from the region of `--served-by`, or the one it is mapped to.
    private func warnOfFallback(_ response: EvaluateResponse, _ client: AdministrationClient) async
    {
        guard !self.servedBy.isEmpty, !self.past.isPast, !response.routed,
            !response.region.isSameRegion(as: self.servedBy)
        else { return }
        // A node that is cut off does not tell the map.
        let end = Moment.now + ClientLimits.searchMilliseconds
        let map = (try? await client.call(TopologyRequest(), until: end))?.regionMap ?? []
        guard !response.region.isSameRegion(as: map.region(serving: self.servedBy)) else { return }
        StandardStreams.warn(
            Table.printable(
                "no node of \(self.servedBy) answered, so node \(response.node) (\(response.region)) evaluated"
            )
        )
    }

    /// Fails when there is no value.
    static func expectValue(
        _ response: EvaluateResponse,
        of key: FlagKey,
        isPast: Bool,
        _ session: ClusterSession
    ) async throws(CommandFailure) {
        guard let code = response.evaluation.errorCode else { return }
        var isArchived = false
        if code == .flagNotFound, !isPast {
            let place = try session.settings.requiredEnvironment()
            isArchived = (try? await session.client.getFlag(key, in: place).flag.isArchived) == true
        }
        let next =
            switch (code, isPast) {
            case (.flagNotFound, true):
                "the flag may not have existed then: see 'bandera flag history \(key)'"
            case (.flagNotFound, false) where isArchived:
                "the flag is archived, so applications use the default in their code; "
                    + "'bandera flag unarchive \(key)' brings it back"
            case (.flagNotFound, false): Texts.nextNotFound(after: "flag")
            default: ""
            }
        throw CommandFailure(
            .failed,
            code: code == .flagNotFound ? .notFound : nil,
            "cannot evaluate flag \(key.rawValue) for this context: \(code.rawValue)",
            next: next
        )
    }
}
