package import BanderaClientProtocol
package import BanderaWire

/// A request whose answer needs nothing but the context of its call.
package protocol ServedRequest: MethodRequest where Answer: Sendable {
    /// Answers an authorized call, once the state is as new as `freshness` demands.
    func answer(in context: ServiceContext) async throws(Status) -> Answer
}

/// The methods that a node or relay answers in tasks.
package struct MethodTable: Sendable {
    /// The implementation of a method.
    package struct Handler: Sendable {
        /// Whether answers come from the local state, so that they are marked if it is stale.
        package let readsState: Bool
        package let answer:
            @Sendable (any MethodRequest, ServiceContext) async throws -> any WireMessage & Sendable
    }

    private var handlers: [ClientMethod: Handler] = [:]

    /// Collects the methods of features.
    package init(_ features: [any Feature]) {
        for feature in features { feature.addMethods(to: &self) }
    }

    package subscript(method: ClientMethod) -> Handler? { self.handlers[method] }

    /// Registers a method; `answer` throws only `Status`.
    package mutating func add<Request: MethodRequest>(
        _: Request.Type,
        readsState: Bool = true,
        _ answer: @escaping @Sendable (Request, ServiceContext) async throws -> Request.Answer
    ) where Request.Answer: Sendable {
        precondition(self[Request.method] == nil, "\(Request.method) has two handlers")
        self.handlers[Request.method] = Handler(readsState: readsState) { request, context in
            guard let request = request as? Request else { throw Status(code: .internal) }
            let found = try await answer(request, context)
            return found
        }
    }

    /// Registers a request that answers itself.
    package mutating func add(_ request: (some ServedRequest).Type, readsState: Bool = true) {
        self.add(request, readsState: readsState) { try await $0.answer(in: $1) }
    }
}
