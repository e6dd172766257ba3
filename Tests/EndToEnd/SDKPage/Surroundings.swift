// What the examples of the page take for granted.
import BanderaClient
import Glibc
import Testing

@testable import Shop

let configuration = unwrapped { try ClientConfiguration.fromEnvironment() }
let client = unwrapped { try BanderaClient(configuration) }
let app = unwrapped { () -> BanderaClient in
    var ofOneUser = configuration
    ofOneUser.context = EvaluationContext("ana", ["plan": "PREMIUM"])
    return try BanderaClient(ofOneUser)
}
let context = EvaluationContext("ana", ["plan": "PREMIUM", "role": "ADMIN", "region": "MX"])
let user = context
let signature = ""
let secret = String(cString: getenv("SECRET"))

struct Account {
    var plan: String? = "PREMIUM"
    var seats = 40
    var isBeta = true
}
let account = Account()

struct Vault { func read(_ name: String) async throws -> String { secret } }
struct Analytics { func send(_ name: String, _ value: Double?, _ user: String) {} }
let vault = Vault()
let analytics = Analytics()

func showForecasts() {}
func sendForecasts() async throws {}
func apply(_ theme: Theme) {}

func unwrapped<Item>(_ make: () throws -> Item) -> Item {
    do { return try make() } catch { fatalError("\(error)") }
}

/// Runs an example; one that goes on for ever is stopped after a second.
func example(_ body: @escaping @Sendable () async throws -> Void) async throws {
    try await client.waitUntilReady()
    let task = Task(operation: body)
    let end = Task {
        try await Task.sleep(for: .seconds(1))
        task.cancel()
    }
    defer { end.cancel() }
    try await task.value
}
