package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger

extension RulesRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> RulesResponse {
        let isPerson = context.caller.mayReadNames
        guard self.asOf == .zero else { return try await self.pastAnswer(in: context, isPerson) }
        guard let view = context.store.view(of: self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let revision = context.store.applied
        return try await context.compute(for: self.environment.organization) {
            RulesResponse(
                revision: revision,
                flags: view.flags().map(\.flag),
                segments: view.segments(),
                isForPeople: isPerson
            )
        }
    }

    private func pastAnswer(
        in context: ServiceContext,
        _ isPerson: Bool
    ) async throws(Status) -> RulesResponse {
        guard self.asOf <= context.store.applied else {
            throw .notYet(self.asOf, context.store.applied)
        }
        return try await context.records(of: self.environment.organization) {
            ledger throws(Status) in
            let past = try Status.reading { () throws(LedgerError) in
                try ledger.contents(of: self.environment, asOf: self.asOf)
            }
            return RulesResponse(
                revision: self.asOf,
                flags: past.flags.filter { !$0.isArchived },
                segments: past.segments,
                isForPeople: isPerson
            )
        }
    }
}

extension RulesResponse {
    /// People may know who changed things, applications not.
    fileprivate init(revision: Revision, flags: [Flag], segments: [Segment], isForPeople: Bool) {
        self.init(
            revision: revision,
            flags: isForPeople ? flags : flags.map(\.withoutNames),
            segments: isForPeople ? segments : segments.map(\.withoutNames)
        )
    }
}
