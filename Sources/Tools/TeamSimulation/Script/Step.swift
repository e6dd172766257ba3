internal import Flags

/// One line of a script.
package struct Step: CustomStringConvertible {
    enum Action {
        case call(Call)
        case wait(hours: Int)
        /// The next call goes to that node at once.
        case restart(node: UInt64, isKilled: Bool)
        case changeLeader
    }

    /// Later steps refer to its answer by this number, which stays when the script shrinks.
    let number: Int
    let action: Action

    package var description: String {
        switch self.action {
        case .call(let call): "\(self.number). \(call)"
        case .wait(let hours): "\(self.number). wait \(hours) h"
        case .restart(let node, let isKilled):
            "\(self.number). \(isKilled ? "kill" : "stop") and start node \(node)"
        case .changeLeader: "\(self.number). change the leader"
        }
    }
}

/// A request to the HTTP API.
///
/// In its path and body, `$7` stands for the answer to step 7, `$7.id` for a member of that, and `$+3` for the time in 3 hours.
/// `$*` stands for nearly as many IDs as a segment stores without parts.
struct Call: CustomStringConvertible {
    let operation: Operation
    let method: String
    var path: String
    var body: Value
    var query: [String] = []
    /// The ID of the caller's token.
    var token = Roster.operatorID
    /// The flag that the caller acts on knowingly.
    var flag: FlagID?
    /// The command that it stands for, if an answer has suggested that.
    var suggestion: String?

    private static let ballast = Value.array(
        (0..<FlagsLimits.segmentEntriesMax - 3).map { .string("x\($0)") }
    )

    init(
        _ operation: Operation,
        _ method: String,
        _ path: String,
        _ body: Value = .null,
        flag: FlagID? = nil
    ) {
        self.operation = operation
        self.method = method
        self.path = path
        self.body = body
        self.flag = flag
    }

    var isProposal: Bool { self.query.contains("proposal") }
    var isScheduled: Bool { self.query.contains { $0.hasPrefix("at=") } }
    var isImmediate: Bool { !self.isProposal && !self.isScheduled }
    var isImport: Bool { self.query.contains { $0.hasPrefix("from=") } }
    var isApproval: Bool { self.operation == .decideProposal && self.body["approve"] == true }

    /// The last part of its path.
    var name: String { String(self.path.split(separator: "/").last ?? "") }

    /// The segment in its path, with the name of its environment.
    var segment: (environment: String, key: String)? {
        let words = self.path.split(separator: "/").map(String.init)
        return words.count > 4 && words[3] == "segments" ? (words[2], words[4]) : nil
    }

    /// The proposal or change set in its resolved path.
    var id: Revision? {
        self.path.split(separator: "/").compactMap { UInt64($0) }.first.map { Revision($0) }
    }

    var address: String {
        self.query.isEmpty ? self.path : "\(self.path)?\(self.query.joined(separator: "&"))"
    }

    var description: String {
        "\(self.token): \(self.method) \(self.address)"
            + (self.body == .null ? "" : " \(self.body.json)")
    }

    func adding(_ parameters: String...) -> Call {
        var call = self
        call.query += parameters
        return call
    }

    /// The call without references; `nil` if an answer is missing.
    func resolved(by answers: [Int: Value], now: Timestamp) -> Call? {
        var isComplete = true
        func resolve(_ value: Value) -> Value {
            switch value {
            case "$*": return Self.ballast
            case .string(let text) where text.hasPrefix("$"):
                let parts = text.dropFirst().split(separator: ".")
                let number = Int(parts[0]) ?? 0
                if text.hasPrefix("$+") {
                    return .moment(now.advanced(by: Int64(number) * 3_600_000))
                }
                let answer = answers[number] ?? .null
                let found = parts.count > 1 ? answer[String(parts[1])] : answer
                if found == .null { isComplete = false }
                return found
            case .array(let items): return .array(items.map(resolve))
            case .object(let fields):
                return .object(fields.map { Value.Field(name: $0.name, value: resolve($0.value)) })
            default: return value
            }
        }
        var call = self
        call.body = resolve(self.body)
        call.path = self.path.split(separator: "/").map { "/" + resolve(.string(String($0))).text }
            .joined()
        return isComplete ? call : nil
    }
}

/// A response of the HTTP API.
struct Answer {
    let status: Int
    let body: Value
    /// Whether the node says that it may be behind.
    var isStale = false

    var isSuccess: Bool { self.status == 200 }

    /// Whether it was refused because it must be proposed.
    var mentionsApproval: Bool { self.body["detail"].text.contains("approv") }

    /// The commands in its warnings or its refusal, without `bandera`.
    var suggestions: [String] {
        (self.body["warnings"].items + [self.body["detail"]]).flatMap { message in
            // Neither an example can be pasted, nor a command that is to be scheduled.
            message.text.replacing("as in 'bandera", with: "").replacing(
                "schedule 'bandera",
                with: ""
            ).split(separator: "bandera ")
                .dropFirst().map {
                    String($0.prefix { !"');\n".contains($0) })
                }
        }
    }

    /// The effects on a flag.
    func effects(on flag: FlagID) -> [Value] {
        self.body["effects"].items.filter { $0["flag"].text == flag.key }
    }

    /// Whether a warning or an effect contains a name.
    func mentions(_ name: String) -> Bool {
        (self.body["warnings"].items + self.body["effects"].items.map { $0["message"] }).contains {
            $0.text.contains(name)
        }
    }
}

extension Value {
    var items: [Value] { self.arrayItems ?? [] }

    var members: [(name: String, value: Value)] {
        guard case .object(let fields) = self else { return [] }
        return fields.map { ($0.name, $0.value) }
    }

    /// A string without quotes, or else JSON; empty for null.
    var text: String {
        if case .string(let text) = self { text } else { self == .null ? "" : self.json }
    }
}
