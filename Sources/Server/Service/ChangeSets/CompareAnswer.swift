package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags

extension CompareRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<CompareResponse>
    {
        let (state, bytesMax) = (PlanningContext(context), context.pageBytesMax)
        let organization = self.environment.organization
        let first = try state.readable(self.environment.environment, of: organization)
        let second = try state.readable(self.other, of: organization)
        return .computed(for: organization) { () throws(Status) -> CompareResponse in
            let all =
                try self.flagDifferences(first, second, in: state)
                + self.segmentDifferences(first, second, in: state.store)
            let page = AnswerPage(all, bytesMax: bytesMax) {
                CompareResponse(revision: state.store.applied, differences: [$0])
            }
            return CompareResponse(
                revision: state.store.applied,
                differences: page.elements,
                hasMore: page.hasMore
            )
        }
    }

    private func flagDifferences(
        _ first: EnvironmentID,
        _ second: EnvironmentID,
        in state: PlanningContext
    ) throws(Status) -> [ObjectChange] {
        func definition(_ key: String, _ place: EnvironmentID) -> FlagDefinition? {
            guard let flag = state.store.flag(place, FlagKey(key))?.flag, !flag.isArchived else {
                return nil
            }
            return (state.caller.mayReadNames ? flag : flag.withoutNames).definition
        }
        var keys = self.flags
        for key in keys.map({ FlagKey($0) })
        where state.store.flag(first, key) == nil && state.store.flag(second, key) == nil {
            throw .noFlag(key, first)
        }
        if keys.isEmpty {
            keys = [first, second].flatMap {
                state.store.view(of: $0)?.unsortedFlags.map(\.flag.key.rawValue) ?? []
            }
        }
        return self.differences("flag", keys, second) {
            (definition($0, first), definition($0, second))
        }
    }

    private func segmentDifferences(
        _ first: EnvironmentID,
        _ second: EnvironmentID,
        in store: FlagStore
    ) -> [ObjectChange] {
        guard self.flags.isEmpty else { return [] }
        let keys = [first, second].flatMap { store.segments(in: $0) ?? [] }.map(\.definition.key)
        return self.differences("segment", keys, second) {
            (store.segment(first, $0)?.definition, store.segment(second, $0)?.definition)
        }
    }

    private func differences<Object: Documented & Equatable>(
        _ kind: String,
        _ keys: [String],
        _ place: EnvironmentID,
        _ pair: (String) -> (Object?, Object?)
    ) -> [ObjectChange] {
        Set(keys).filter { "\(kind)/\($0)" > self.after }.sorted().compactMap { key in
            let (before, after) = pair(key)
            guard before != after else { return nil }
            return ObjectChange(
                action: before == nil ? "create" : after == nil ? "remove" : "update",
                kind: kind,
                environment: place.description,
                subject: key,
                before: before?.document ?? .null,
                after: after?.document ?? .null
            )
        }
    }
}
