public import Flags
internal import Synchronization

/// Keeps the latest results of Boolean flags, for `contexts.flags` of a Sentry error event.
///
/// It keeps the 100 flags that were evaluated last, as Sentry's SDKs do. In a server, run each request
/// in ``withScope(_:)``, so that an error shows the results of its own user.
public final class SentryFlagsHook: EvaluationHook {
    private final class Scope: Sendable {
        /// Oldest first.
        let results = Mutex<[(flag: FlagKey, result: Bool)]>([])
    }

    private static let flagsMax = 100
    /// The scopes of the current task, by hook.
    @TaskLocal private static var scopes: [ObjectIdentifier: Scope] = [:]

    private let shared = Scope()
    private var scope: Scope { Self.scopes[ObjectIdentifier(self)] ?? self.shared }

    /// Creates a hook without results.
    public init() {}

    /// The value for `contexts.flags`, such as `{"values":[{"flag":"forecasts","result":true}]}`.
    public var flags: Value {
        let results = self.scope.results.withLock { $0 }
        return [
            "values": .array(
                results.map { ["flag": .string($0.flag.rawValue), "result": .bool($0.result)] }
            )
        ]
    }

    /// Runs `operation` and its child tasks with a separate, initially empty list of results.
    public func withScope<Success>(
        _ operation: () async throws -> Success
    ) async rethrows -> Success {
        var scopes = Self.scopes
        scopes[ObjectIdentifier(self)] = Scope()
        return try await Self.$scopes.withValue(scopes, operation: operation)
    }

    /// Records the Boolean value that the caller receives, even if it is the default value.
    public func finally(_ call: HookContext, _ details: EvaluationDetails<Value>) {
        guard case .bool(let result) = details.value else { return }
        self.scope.results.withLock { results in
            if let index = results.lastIndex(where: { $0.flag == call.flagKey }) {
                results.remove(at: index)
            } else if results.count == Self.flagsMax {
                results.removeFirst()
            }
            results.append((call.flagKey, result))
        }
    }
}
