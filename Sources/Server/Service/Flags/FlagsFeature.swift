internal import BanderaClientProtocol

/// Reads and evaluates flags, on nodes and relays.
package struct FlagsFeature: Feature {
    package init() {}

    package func addMethods(to methods: inout MethodTable) {
        methods.add(EvaluateRequest.self)
        methods.add(EvaluateAllRequest.self)
        methods.add(GetFlagRequest.self)
        methods.add(ListFlagsRequest.self)
        methods.add(SegmentsRequest.self)
        methods.add(RulesRequest.self)
        methods.add(TenancyRequest.self)
        methods.add(WhoAmIRequest.self)
    }
}
