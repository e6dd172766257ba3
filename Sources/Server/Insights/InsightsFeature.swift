internal import BanderaClientProtocol
package import Service

/// Reports on flags: history, audit log, metrics, stale flags and code references.
package struct InsightsFeature: Feature {
    package init() {}

    package func addMethods(to methods: inout MethodTable) {
        methods.add(HistoryRequest.self)
        methods.add(AuditRequest.self)
        methods.add(CallCountsRequest.self)
        methods.add(VerifyHistoryRequest.self)
        methods.add(MetricsRequest.self)
        methods.add(UsageQuery.self)
        methods.add(RankOrganizationsRequest.self)
        methods.add(BudgetRequest.self)
        methods.add(StaleFlagsRequest.self)
        methods.add(ScanKeysRequest.self)
        methods.add(CodeScansRequest.self)
        methods.add(CodeReferencesRequest.self)
        methods.add(RemovalListRequest.self)
    }
}
