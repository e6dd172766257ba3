/// Something that takes any bytes: it returns, or it has a bug.
package struct FuzzTarget: Sendable {
    package let name: String
    /// How long an input may be.
    package let bytesMax: Int
    /// The messages that it reads; empty if it takes something else.
    let messages: [MessageFuzz.Check]
    private let body: @Sendable ([UInt8]) -> Void

    init(_ name: String, bytesMax: Int = 4_096, _ body: @escaping @Sendable ([UInt8]) -> Void) {
        self.name = name
        self.bytesMax = bytesMax
        self.messages = []
        self.body = body
    }

    /// A target that reads one of some messages.
    private init(_ name: String, _ messages: [MessageFuzz.Check]) {
        self.name = name
        self.bytesMax = 4_096
        self.messages = messages
        self.body = { MessageFuzz.run(messages, $0) }
    }

    /// Tries an input; traps if it finds a bug.
    package func run(_ input: [UInt8]) {
        guard input.count <= self.bytesMax else { return }
        self.body(input)
    }

    /// Every target, in the order in which they are run.
    package static let all: [FuzzTarget] = [
        FuzzTarget("frame") { FrameFuzz.run($0) },
        FuzzTarget("wire-message", MessageFuzz.wire),
        FuzzTarget("client-request", MessageFuzz.requests),
        FuzzTarget("client-response", MessageFuzz.responses),
        FuzzTarget("watch-event", MessageFuzz.watches),
        FuzzTarget("peer-batch", MessageFuzz.batches),
        FuzzTarget("log-command", MessageFuzz.commands),
        FuzzTarget("directory", MessageFuzz.directories),
        FuzzTarget("membership") { MembershipFuzz.run($0) },
        FuzzTarget("replica") { ReplicaFuzz.run($0) },
        FuzzTarget("log", bytesMax: 16 << 10) { LogFuzz.run($0) },
        FuzzTarget("snapshot", bytesMax: 64 << 10) { SnapshotFuzz.run($0) },
        FuzzTarget("backup") { BackupFuzz.run($0) },
        FuzzTarget("history") { HistoryFuzz.run($0) },
        FuzzTarget("web-request") { WebFuzz.run($0) },
        FuzzTarget("http2") { HTTP2Fuzz.run($0) },
        FuzzTarget("grpc") { GRPCFuzz.run($0) },
        FuzzTarget("traces") { TraceFuzz.run($0) },
        FuzzTarget("report", bytesMax: 8 << 10) { ReportFuzz.run($0) },
        FuzzTarget("mcp") { MCPFuzz.run($0) },
        FuzzTarget("guardrail") { GuardrailFuzz.run($0) },
        FuzzTarget("rule") { RuleFuzz.run($0) },
        FuzzTarget("form") { FormFuzz.run($0) },
        FuzzTarget("passkey") { PasskeyFuzz.run($0) },
        FuzzTarget("import", bytesMax: 16 << 10) { ImportFuzz.run($0) },
        FuzzTarget("sheet", bytesMax: 16 << 10) { SheetFuzz.run($0) },
        FuzzTarget("pattern", bytesMax: 1_024) { PatternFuzz.run($0) },
    ]

    package static func named(_ name: String) -> FuzzTarget? {
        self.all.first { $0.name == name }
    }
}
