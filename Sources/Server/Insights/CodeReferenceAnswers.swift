package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
package import Service

extension ScanKeysRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> ScanKeysResponse {
        let flags = try FlagPortion(
            of: self.environment,
            after: self.after,
            limit: self.limit,
            in: context
        )
        return try await context.compute(for: self.environment.organization) {
            let page = flags.page(of: \.key.rawValue) {
                ScanKeysResponse(revision: .zero, keys: [$0])
            }
            return ScanKeysResponse(
                revision: flags.revision,
                keys: page.elements,
                hasMore: page.hasMore
            )
        }
    }
}

extension CodeScansRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> CodeScansResponse {
        let store = context.store
        guard store.hasEnvironment(self.environment) else { throw .noEnvironment(self.environment) }
        return try await context.compute(for: self.environment.organization) {
            let scans = store.codeScans(in: self.environment).map(\.summary)
            return CodeScansResponse(revision: store.applied, scans: scans)
        }
    }
}

extension CodeReferencesRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> CodeReferencesResponse {
        let flags = try FlagPortion(
            of: self.environment,
            after: self.after,
            limit: self.limit,
            in: context
        )
        let scans = context.store.codeScans(in: self.environment)
        let only = context.store.flag(self.environment, FlagKey(self.flag))?.flag
        guard self.flag.isEmpty || only != nil else {
            throw .noFlag(FlagKey(self.flag), self.environment)
        }
        return try await context.compute(for: self.environment.organization) {
            if let only {
                let references = FlagReferences(to: only, in: scans)
                return CodeReferencesResponse(revision: flags.revision, flags: [references])
            }
            let page = flags.page {
                FlagReferences(to: $0, in: scans)
            } measuredAs: {
                CodeReferencesResponse(revision: .zero, flags: [$0])
            }
            return CodeReferencesResponse(
                revision: flags.revision,
                flags: page.elements,
                hasMore: page.hasMore
            )
        }
    }
}

extension RemovalListRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> RemovalListResponse {
        let flags = try FlagPortion(
            of: self.environment,
            after: self.after,
            limit: self.limit,
            in: context
        )
        let store = context.store
        let now = context.now
        let authority = context.caller.authority
        return try await context.records(of: self.environment.organization) { ledger in
            let check = RemovalCheck(self, in: store, ledger, now: now, for: authority)
            let page = flags.page {
                $0.belongs(to: self.owner) ? check.removal(of: $0) : nil
            } measuredAs: {
                RemovalListResponse(revision: .zero, flags: [$0])
            }
            return RemovalListResponse(
                revision: flags.revision,
                flags: page.elements,
                hasMore: page.hasMore
            )
        }
    }
}

/// The flags after a key, including archived ones.
private struct FlagPortion {
    private static let countMax = 2_000

    let revision: Revision
    private let view: EnvironmentView
    private let after: String
    private let count: Int
    private let bytesMax: Int

    init(
        of environment: EnvironmentID,
        after: String,
        limit: UInt32,
        in context: ServiceContext
    ) throws(Status) {
        guard let view = context.store.view(of: environment) else {
            throw .noEnvironment(environment)
        }
        self.revision = context.store.applied
        self.view = view
        self.after = after
        self.count = ServiceLimits.count(limit, most: Self.countMax)
        self.bytesMax = context.pageBytesMax
    }

    /// Computes elements until the page is full.
    func page<Element>(
        of element: (Flag) -> Element?,
        measuredAs message: (Element) -> some WireMessage
    ) -> (elements: [Element], hasMore: Bool) {
        var elements: [Element] = []
        var bytes = 0
        for flag in self.view.laterFlags(after: self.after, includeArchived: true) {
            guard let next = element(flag) else { continue }
            bytes += message(next).encode().count
            let fits = bytes <= self.bytesMax && elements.count < self.count
            guard fits || elements.isEmpty else { return (elements, true) }
            elements.append(next)
        }
        return (elements, false)
    }
}
