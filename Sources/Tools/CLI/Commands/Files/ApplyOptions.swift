internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Declarative
internal import Flags

/// The options and the work of the commands that apply files.
struct ApplyOptions: ParsableArguments {
    @ArgumentParser.Flag(
        help: "Do not ask or warn before users lose a feature or objects are removed."
    )
    var yes = false

    @ArgumentParser.Flag(
        help: "Print every change, also if there are more than \(ProgramLimits.changesPrintedMax)."
    )
    var verbose = false

    @OptionGroup var waiting: WaitingOptions
    @OptionGroup var why: ReasonOptions

    /// Applies the files of a request, and prints the result; `names` are the files in a message.
    ///
    /// A person who can be asked sees a plan first, and only the changes of that plan are made.
    func apply(_ request: ApplyRequest, of names: String, in session: ClusterSession) async throws {
        var terms = self.why.terms
        terms.isProposal = self.waiting.isProposal
        terms.at = self.waiting.at ?? ""
        let asks = !self.yes && Confirmation.isPossible
        var request = request
        request.take(terms)
        request.terms.isDryRun = terms.isDryRun || asks
        var run = try await self.start(request, of: names, on: terms, in: session)
        var confirm: ((ApplyRun) throws -> Void)?
        if !self.yes { confirm = asks ? self.confirm : self.warn }
        if asks, !terms.isDryRun, run.steps.isEmpty, !request.sourceName.isEmpty {
            // The source records these files too. No plan has this digest, so that nothing is changed unseen.
            request.terms.isDryRun = false
            request.terms.digest = ChangeResponse.unchanged
            run.warn(try await session.client.call(request).warnings)
        }
        try await run.carryOut(in: session, isVerbose: self.verbose, confirm: confirm)
    }

    /// Warns that users lose a feature, or that --prune removes objects.
    private func warn(_ run: ApplyRun) {
        run.effects.losses.forEach(StandardStreams.warnOnce)
        let removals = run.steps.filter(\.isRemoval)
        if !removals.isEmpty {
            StandardStreams.warn("--prune in \(run.subject): \(ApplySummary(steps: removals).text)")
        }
    }

    /// Sends the files to a node, or compares them here if the node declines.
    private func start(
        _ request: ApplyRequest,
        of names: String,
        on terms: CommandTerms,
        in session: ClusterSession
    ) async throws -> ApplyRun {
        do throws(BanderaError) {
            if let answer = try await session.served(request) {
                let subject = answer.subject.isEmpty ? names : answer.subject
                session.announce(answer.warnings, about: subject)
                return ApplyRun(answer, to: request, in: subject, on: terms)
            }
        } catch {
            // The steps explain a refusal.
            var comparison = request
            comparison.comparesOnly = true
            comparison.terms.isDryRun = true
            guard [.refused, .unauthorized, .notFound, .alreadyExists].contains(error.code),
                let answer = try? await session.client.call(comparison)
            else { throw request.failure(error) }
            if error.reason != .fileConflict {
                session.announce(answer.warnings, about: answer.subject)
            }
            var run = ApplyRun(answer, to: request, in: answer.subject, on: terms)
            run.refusal = run.failure(error, ofSet: 0)
            return run
        }
        let (plan, searches) = try await session.plan(request)
        var run = ApplyRun(
            plan.steps,
            in: plan.files.merged.subject,
            from: plan.current,
            source: FilePlan.source,
            on: terms
        )
        run.drift = plan.drift
        run.warnings = plan.warnings
        do { try await session.check(plan, searches) } catch { run.refusal = error }
        return run
    }

    /// Asks before users lose a feature, or --prune removes objects.
    private func confirm(_ run: ApplyRun) throws {
        let summary = ApplySummary(steps: run.steps.filter(\.isRemoval))
        guard !summary.steps.isEmpty else {
            return try Confirmation.confirm(run.effects, in: [run.subject])
        }
        Confirmation.showLosses(run.effects)
        let names = summary.names(countMax: ProgramLimits.removalsListedMax)
        Confirmation.show("not in the file:\n\(names)\n")
        guard Confirmation.ask("\(run.subject): \(summary.text)?") else {
            throw CommandFailure.cancelled()
        }
    }

}
