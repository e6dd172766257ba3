package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger

extension RulesRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<RulesResponse> {
        let isPerson = context.caller.mayReadNames
        guard self.asOf == .zero else { return try self.pastAnswer(in: context, isPerson) }
        guard let view = context.store.view(of: self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let revision = context.store.applied
        return .computed(for: self.environment.organization) {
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
    ) throws(Status) -> AnswerSource<RulesResponse> {
        guard self.asOf <= context.store.applied else {
            throw .notYet(self.asOf, context.store.applied)
        }
        return .records(of: self.environment.organization) { ledger, _ throws(Status) in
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
