internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import Flags

/// Makes the steps of a plan write by write, many at a time, in a cluster that has no change sets yet.
struct SingleWrites: Sendable {
    let steps: [ApplyStep]
    let reason: String
    /// The number of steps that are sent before the first one is acknowledged.
    let inFlight: Int

    /// The steps of `plan`; an organization with a quota of changes gets no more at a time.
    init(_ plan: [ApplyStep], reason: String, on current: CurrentState) {
        self.steps = plan
        self.reason = reason
        let quotas = Set(plan.map(\.organization)).compactMap { owner in
            current.organizations[owner].map { Int($0.quotas.writesPerSecond) }
        }
        self.inFlight = min(
            ProgramLimits.changesInFlightMax,
            quotas.filter { $0 > 0 }.min() ?? .max
        )
    }

    /// Makes the changes; returns the last revision of each step.
    func make(in session: ClusterSession) async throws(CommandFailure) -> [Revision] {
        Interruption.endsCommand()
        defer { Interruption.endsProgram() }
        var revisions = [Revision](repeating: .zero, count: self.steps.count)
        var done = 0
        var progress = ProgressBar(total: self.steps.count)
        for wave in self.steps.waves {
            let outcome = await Concurrently.run(
                wave,
                limit: self.inFlight,
                goesOn: { count in
                    progress.show(done + count)
                    return !Interruption.isRequested
                },
                { index in try await self.make(self.steps[index], in: session) }
            )
            for (index, revision) in outcome.results { revisions[index] = revision }
            done += outcome.results.count
            guard let first = outcome.errors.first else {
                if done < self.steps.count, Interruption.isRequested {
                    progress.clear()
                    throw self.interruption(after: done)
                }
                continue
            }
            progress.clear()
            throw self.failure(first, others: outcome.errors.count - 1, after: done)
        }
        progress.clear()
        return revisions
    }

    /// Lets the cluster check the steps that do not depend on others; returns the warnings that it printed.
    func check(in session: ClusterSession) async throws(CommandFailure) -> Set<String> {
        let steps = self.steps.flatMap(\.stored).checkable
        let outcome = await Concurrently.run(Array(steps.indices), limit: self.inFlight) { index in
            var warnings: [String] = []
            for command in steps[index].checkedAlone {
                let terms = CommandTerms(
                    ChangeTerms(reason: self.reason, isDryRun: true, basedOn: steps[index].basis)
                )
                let mutation = steps[index].mutation(command)
                warnings += try await mutation.write(in: session, on: terms).warnings
            }
            return warnings
        }
        if let first = outcome.errors.first {
            throw Self.failure(first.error, doing: steps[first.index].name)
        }
        return Set(outcome.results.flatMap { $0.1 })
    }

    private func make(_ step: ApplyStep, in session: ClusterSession) async throws -> Revision {
        var basis = step.basis
        for stored in step.stored {
            basis = stored.basis
            for command in stored.commands {
                var terms = CommandTerms(ChangeTerms(reason: self.reason, basedOn: basis))
                terms.choosesClientSide = step.choosesClientSide
                basis = try await stored.mutation(command).write(in: session, on: terms).revision
            }
        }
        return basis
    }

    private func interruption(after done: Int) -> CommandFailure {
        .cancelled(
            "cancelled; \(done) of \(self.steps.count) changes were made",
            next: "apply the file again to continue: finished changes are not repeated"
        )
    }

    private func failure(
        _ first: (index: Int, error: any Error),
        others: Int,
        after done: Int
    ) -> CommandFailure {
        let failure = Self.failure(first.error, doing: self.steps[first.index].name)
        let more = others == 0 ? "" : "; \(others) other changes failed, too"
        return CommandFailure(
            failure.status,
            code: failure.code,
            "\(failure.what)\(more); \(done) of \(self.steps.count) changes were made",
            next: failure.next.isEmpty
                ? "fix the cause and apply the file again: finished changes are not repeated"
                : failure.next
        )
    }

    private static func failure(_ error: any Error, doing what: String) -> CommandFailure {
        switch error {
        case let failure as CommandFailure: failure
        case let error as BanderaError: CommandFailure(error, doing: what)
        default: CommandFailure(.failed, "\(what): \(error)")
        }
    }
}
