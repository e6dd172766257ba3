internal import BanderaClientProtocol

/// What a path of gRPC names.
enum GRPCMethod: Equatable {
    /// A method of the service; `Flags/Watch` is the only one that streams.
    case client(ClientMethod)
    case acknowledgedWatch
    case healthCheck, healthList, healthWatch
    case reflection

    static let byPath: [String: GRPCMethod] = {
        var methods: [String: GRPCMethod] = [
            "/bandera.v1.Watches/Watch": .acknowledgedWatch,
            "/grpc.health.v1.Health/Check": .healthCheck,
            "/grpc.health.v1.Health/List": .healthList,
            "/grpc.health.v1.Health/Watch": .healthWatch,
            "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo": .reflection,
            "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo": .reflection,
        ]
        for method in ClientMethod.allCases { methods["/" + method.rawValue] = .client(method) }
        return methods
    }()

    /// The method whose rights it has; `nil` if anybody may call it.
    var served: ClientMethod? {
        switch self {
        case .client(let method): method
        case .acknowledgedWatch: .watch
        case .healthCheck, .healthList, .healthWatch, .reflection: nil
        }
    }

    /// Whether the client may send any number of messages.
    var takesStream: Bool { self == .acknowledgedWatch || self == .reflection }

    /// Whether the response has no end of its own.
    var isEndless: Bool { self.takesStream || self == .client(.watch) || self == .healthWatch }

    var requestBytesMax: Int {
        switch self.served {
        case nil: GatewayLimits.anonymousMessageBytesMax
        case .change, .apply: GatewayLimits.bodyBytesMax
        default: GatewayLimits.messageBytesMax
        }
    }
}
