internal import ArgumentParser
internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore

/// What one tenant does beside another.
enum Rival: String, ExpressibleByArgument, CaseIterable {
    /// Starts watches of rules.
    case watches
    /// Starts watches of values, as client applications do.
    case values
    /// Lists all flags.
    case list
    /// Lists the flags that are not needed any more.
    case stale
    case metrics
    case overview

    /// The request with which a watch begins; `nil` for the others.
    func watch(of environment: EnvironmentID) -> WatchRequest? {
        switch self {
        case .watches: WatchRequest(environment: environment, from: .zero, hasBasis: false)
        case .values:
            WatchRequest(
                environment: environment,
                from: .zero,
                hasBasis: false,
                context: EvaluationContext(targetingKey: "user-1")
            )
        default: nil
        }
    }

    /// The method that is called, with its request; `nil` for watches.
    func call(about environment: EnvironmentID) -> (method: ClientMethod, body: [UInt8])? {
        switch self {
        case .watches, .values: nil
        case .list: (.listFlags, ListFlagsRequest(environment: environment).encode())
        case .stale: (.staleFlags, StaleFlagsRequest(environment: environment, days: 0).encode())
        case .metrics: (.metrics, MetricsRequest(environment: environment).encode())
        case .overview:
            (.overview, OverviewRequest(organization: environment.organization).encode())
        }
    }
}

/// One call on each of many connections, all at once.
struct RivalLoad: Sendable {
    let method: ClientMethod
    let body: [UInt8]
    let connections: [TransportConnection]
    let eventLoop: any EventLoop

    /// Done when all calls are answered.
    func run() async throws {
        try await self.eventLoop.flatSubmit { () -> EventLoopFuture<Void> in
            let answers = self.connections.map { connection in
                let promise = self.eventLoop.makePromise(of: Void.self)
                _ = connection.unary(
                    self.method.rawValue,
                    body: self.body,
                    timeout: .seconds(BenchLimits.stallSeconds)
                ) { result in
                    promise.completeWith(result.map { _ in }.mapError { $0 as any Error })
                }
                return promise.futureResult
            }
            return EventLoopFuture.andAllSucceed(answers, on: self.eventLoop)
        }.get()
    }
}
