package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
package import Flags
internal import Ledger

extension GetFlagRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> GetFlagResponse {
        guard self.asOf == .zero else { return try await self.pastAnswer(in: context) }
        guard let stored = context.store.flag(self.environment, self.key) else {
            throw .noFlag(self.key, self.environment)
        }
        let flag = context.caller.mayReadNames ? stored.flag : stored.flag.withoutNames
        return GetFlagResponse(flag: flag, revision: context.store.applied)
    }

    private func pastAnswer(
        in context: ServiceContext
    ) async throws(Status) -> GetFlagResponse {
        guard self.asOf <= context.store.applied else {
            throw .notYet(self.asOf, context.store.applied)
        }
        let isPerson = context.caller.mayReadNames
        let revision = context.store.applied
        return try await context.records(of: self.environment.organization) {
            ledger throws(Status) in
            let flag = try Status.reading { () throws(LedgerError) in
                try ledger.flag(self.environment, self.key, asOf: self.asOf)
            }
            guard let flag else { throw .noFlag(self.key, self.environment) }
            return GetFlagResponse(flag: isPerson ? flag : flag.withoutNames, revision: revision)
        }
    }
}

extension ListFlagsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> ListFlagsResponse {
        guard let view = context.store.view(of: self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let revision = context.store.applied
        let bytesMax = context.pageBytesMax
        let isPerson = context.caller.mayReadNames
        let query = try FlagQuery(self)
        let now = context.now
        return try await context.compute(for: self.environment.organization) {
            let includeArchived = self.includeArchived || self.state == .archived
            // Filters see only what the caller may read, or they would reveal the rest.
            let flags = view.laterFlags(after: self.after, includeArchived: includeArchived).lazy
                .map { isPerson ? $0 : $0.withoutNames }
                .filter { query.admits($0, at: now) }
            let page = AnswerPage(flags, limit: self.limit, bytesMax: bytesMax) {
                ListFlagsResponse(revision: revision, flags: [$0])
            }
            return ListFlagsResponse(
                revision: revision,
                flags: page.elements,
                hasMore: page.hasMore
            )
        }
    }
}

extension SegmentsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> SegmentsResponse {
        guard let view = context.store.view(of: self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let revision = context.store.applied
        let bytesMax = context.pageBytesMax
        let isPerson = context.caller.mayReadNames
        try TextSearch.check(self.search)
        return try await context.compute(for: self.environment.organization) {
            let lookup = { view.compiledSegment($0)?.segment }
            // A list has the stored revisions, as in the JSON of released versions.
            let segments =
                self.key.isEmpty
                ? view.segments(after: self.after.isEmpty ? nil : self.after)
                : lookup(self.key).map { [$0.stamped(lookup)] } ?? []
            let search = TextSearch(self.search)
            let isPart = { (key: String) in
                SegmentDefinition.dividedKey(of: key, in: [lookup]) ?? key != key
            }
            let found = segments.lazy.filter {
                search.matches([$0.key, $0.definition.name]) && !(self.isWhole && isPart($0.key))
            }.map { self.isWhole ? $0.joined(lookup) : $0 }
            let page = AnswerPage(found, limit: self.limit, bytesMax: bytesMax) {
                SegmentsResponse(revision: revision, segments: [$0])
            }
            return SegmentsResponse(
                revision: revision,
                segments: isPerson ? page.elements : page.elements.map(\.withoutNames),
                hasMore: page.hasMore
            )
        }
    }
}

extension Ledger {
    /// A flag as it was at a revision.
    package func pastFlag(
        _ key: FlagKey,
        in environment: EnvironmentID,
        asOf past: Revision
    ) throws(Status) -> Flag {
        let flag = try Status.reading { () throws(LedgerError) in
            try self.flag(environment, key, asOf: past)
        }
        guard let flag else {
            throw Status(code: .notFound, message: .noFlagAtRevision(key, environment, past))
        }
        return flag
    }
}
