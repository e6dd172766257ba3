package import BanderaClientProtocol
package import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
package import Service

extension CompareRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> CompareResponse {
        let state = PlanningContext(context)
        let bytesMax = context.pageBytesMax
        let organization = self.environment.organization
        let first = try state.readable(self.environment.environment, of: organization)
        let second = try state.readable(self.other, of: organization)
        return try await context.compute(for: organization) {
            () throws(Status) -> CompareResponse in
            let all = try self.objects(first, second, in: state.store).lazy.compactMap {
                kind,
                key in
                kind == "flag"
                    ? Self.difference(kind, key, first, second) {
                        state.definition(of: key, in: $0)
                    }
                    : Self.difference(kind, key, first, second) { place in
                        state.store.segment(place, key)?.definition.joined {
                            state.store.segment(place, $0)
                        }
                    }?.brief
            }
            let page = AnswerPage(all, limit: self.limit, bytesMax: bytesMax) {
                CompareResponse(revision: state.store.applied, differences: [$0])
            }
            return CompareResponse(
                revision: state.store.applied,
                differences: page.elements,
                hasMore: page.hasMore
            )
        }
    }

    /// The flags and segments of both environments that come after the previous page, in order.
    private func objects(
        _ first: EnvironmentID,
        _ second: EnvironmentID,
        in store: FlagStore
    ) throws(Status) -> [(kind: String, key: String)] {
        var flags = self.flags
        var segments = [String]()
        for key in flags.map({ FlagKey($0) })
        where store.flag(first, key) == nil && store.flag(second, key) == nil {
            throw .noFlag(key, first)
        }
        for environment in [first, second] where self.flags.isEmpty {
            flags += store.view(of: environment)?.unsortedFlags.map(\.flag.key.rawValue) ?? []
            segments += store.segments(in: environment)?.joined.map(\.definition.key) ?? []
        }
        return [("flag", flags), ("segment", segments)].flatMap { kind, keys in
            Set(keys).filter { "\(kind)/\($0)" > self.after }.sorted().map { (kind: kind, key: $0) }
        }
    }

    private static func difference<Object: Documented & Equatable & Importable>(
        _ kind: String,
        _ key: String,
        _ first: EnvironmentID,
        _ second: EnvironmentID,
        find: (EnvironmentID) -> Object?
    ) -> ObjectChange? {
        var before = find(first)
        var after = find(second)
        // No promotion would remove this difference.
        before?.takeMark(from: nil)
        after?.takeMark(from: nil)
        guard before != after else { return nil }
        return ObjectChange(
            action: before == nil ? "create" : after == nil ? "remove" : "update",
            kind: kind,
            environment: second.description,
            subject: key,
            before: before?.document ?? .null,
            after: after?.document ?? .null
        )
    }
}

extension PlanningContext {
    /// The definition of a flag as the caller may read it; `nil` if it is missing or archived.
    fileprivate func definition(of key: String, in environment: EnvironmentID) -> FlagDefinition? {
        guard let flag = self.store.flag(environment, FlagKey(key))?.flag, !flag.isArchived else {
            return nil
        }
        return (self.caller.mayReadNames ? flag : flag.withoutNames).definition
    }
}
