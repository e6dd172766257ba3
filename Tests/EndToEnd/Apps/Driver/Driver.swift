import BanderaApp
import Foundation
import Observation

/// A line of standard input, which `driver.mjs` reads too.
struct Command: Decodable {
    let call: String
    let urls: [String]?
    let environment: String?
    let token: String?
    let cache: String?
    let timeout: Int?
    let usage: Bool?
    let context: [String: FlagValue]?
    let signature: String?
    let key: String?
    let fallback: FlagValue?
    let name: String?
    let amount: Double?
    let metadata: [String: FlagValue]?
    let times: Int?
}

/// Calls the public API, as an app does.
@MainActor
final class Driver {
    private var flags: AppFlags?
    private var prefetched: AppFlags.Prefetched?
    /// The states that an observer of the status, the error and one flag has seen.
    private var seen: [FlagValue] = []

    func answer(_ command: Command) async -> FlagValue {
        do {
            for _ in 1..<(command.times ?? 1) { _ = try await self.run(command) }
            return try await self.run(command)
        } catch {
            return ["thrown": "\(error)"]
        }
    }

    private func run(_ command: Command) async throws -> FlagValue {
        let context = FlagContext(attributes: command.context ?? [:], signature: command.signature)
        guard let flags = self.flags else { return try self.create(command, context) }
        let key = command.key ?? ""
        let name = command.name ?? ""
        let amount = command.amount ?? 0
        switch command.call {
        case "status": break
        case "ready": await flags.ready()
        case "identify": flags.identify(context)
        case "prefetch": flags.identify(try await flags.prefetch(context))
        case "prepare": self.prefetched = try await flags.prefetch(context)
        case "switch": if let prefetched = self.prefetched { flags.identify(prefetched) }
        case "pause": flags.pause()
        case "resume": flags.resume()
        case "flush": await flags.flush()
        case "release": self.flags = nil
        case "observe": self.observe(key)
        case "seen": return .array(self.seen)
        case "error": return flags.error.map { "\($0)" } ?? .null
        case "nest":
            let deep = (0..<1000).reduce(FlagValue.null) { inner, _ in [inner] }
            flags.identify(FlagContext("ana", attributes: ["deep": deep]))
        case "metric":
            return .bool(flags.trackMetric(name, value: amount, metadata: command.metadata))
        case "track":
            let events: [String: FlagEvent] = [
                "view": .view, "click": .click, "error": .error, "conversion": .conversion,
                "latency": .latency(.milliseconds(amount)), "feedback": .feedback(amount),
            ]
            if let event = events[name] {
                return .bool(flags.track(event, flag: key, metadata: command.metadata))
            }
        case "details":
            switch command.fallback ?? .null {
            case .bool(let value): return json(flags.details(key, default: value)) { .bool($0) }
            case .string(let value): return json(flags.details(key, default: value)) { .string($0) }
            case .integer(let value):
                return json(flags.details(key, default: value)) { .integer($0) }
            case .double(let value): return json(flags.details(key, default: value)) { .double($0) }
            case let value: return json(flags.details(key, default: value)) { $0 }
            }
        default: fatalError("unknown call \(command.call)")
        }
        return .string(flags.status.rawValue)
    }

    private func create(_ command: Command, _ context: FlagContext) throws -> FlagValue {
        var configuration = try AppFlags.Configuration(
            urls: command.urls ?? [],
            environment: command.environment ?? "",
            token: command.token ?? "",
            timeout: .milliseconds(command.timeout ?? 0)
        )
        configuration.cacheDirectory = command.cache.map { URL(filePath: $0) }
        configuration.reportsUsage = command.usage ?? true
        let flags = AppFlags(configuration, context: context)
        self.flags = flags
        return .string(flags.status.rawValue)
    }

    private func observe(_ key: String) {
        guard let flags = self.flags else { return }
        withObservationTracking {
            _ = flags.error
            self.seen.append([.string(flags.status.rawValue), flags.value(key, default: .null)])
        } onChange: {
            Task { @MainActor in self.observe(key) }
        }
    }
}

private func json<Value>(_ details: FlagDetails<Value>, _ wrap: (Value) -> FlagValue) -> FlagValue {
    var members = ["value": wrap(details.value), "reason": .string(details.reason)]
    members["stale"] = .bool(details.isStale)
    members["variant"] = details.variant.map(FlagValue.string)
    members["errorCode"] = details.errorCode.map(FlagValue.string)
    return .object(members)
}
