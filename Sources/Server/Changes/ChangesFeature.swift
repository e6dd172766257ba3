internal import BanderaClientProtocol
package import Flags
package import Measurement
package import Service

/// Plans and commits changes: single writes, change sets, files, proposals, schedules and releases.
package struct ChangesFeature: Feature {
    let measurement: MeasurementFeature
    /// When the last trusted certificate authority expires, and every certificate with it.
    let authorityExpiresAt: @Sendable () -> Timestamp
    private let waiters: ConcurrencyLimit

    package init(
        measurement: MeasurementFeature,
        clientThreads: Int,
        authorityExpiresAt: @escaping @Sendable () -> Timestamp
    ) {
        self.measurement = measurement
        self.authorityExpiresAt = authorityExpiresAt
        self.waiters = ConcurrencyLimit(
            perOrganization: ChangeLimits.waitersPerOrganizationMax * clientThreads,
            total: ChangeLimits.waitersMax * clientThreads,
            refusal: .busy(
                .untranslated(
                    "too many calls wait for releases on this node; try again, or ask another node"
                ),
                retryAfter: 1_000
            )
        )
    }

    package func addMethods(to methods: inout MethodTable) {
        methods.add(WriteRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(ChangeRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(PromoteRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(CloneFlagRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(SwitchFlagRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(EditSegmentRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(UndoRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(ResubmitRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(RetryReleaseRequest.self) { try await self.answer($0, in: $1) }
        methods.addSet(ApplyRequest.self) { try await self.answer($0, in: $1) }
        methods.add(ExportRequest.self, readsState: false)
        methods.add(CompareRequest.self)
        methods.add(ChangeSetsRequest.self)
        methods.add(InboxRequest.self)
        methods.add(ProposalsRequest.self)
        methods.add(AlertsRequest.self)
        methods.add(ReleasesRequest.self)
        methods.add(ReleaseWaitRequest.self) { try await $0.answer(in: $1, among: self.waiters) }
        methods.add(ReleasePlansRequest.self)
        methods.add(FitReleasePlanRequest.self)
        methods.add(SaveReleasePlanRequest.self)
        methods.add(RemoveReleasePlanRequest.self)
        methods.add(PreviewReleaseRequest.self)
    }
}

extension MethodTable {
    /// Registers a method that makes a change set; it leaves the event loop, because even freeing a large plan takes long.
    fileprivate mutating func addSet<Request: MethodRequest>(
        _ type: Request.Type,
        _ answer: @escaping @Sendable (Request, ServiceContext) async throws -> Request.Answer
    ) where Request.Answer: Sendable {
        self.add(type, readsState: false) { request, context in
            try await withTaskExecutorPreference(context.host.runtime.executor) {
                try await answer(request, context)
            }
        }
    }
}
