internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Measurement
internal import Node
internal import Service

/// Passes the usage of one environment on to the cluster.
///
/// A report gets the node's own receipt, so its sender keeps it while the cluster is away. Evaluations that the
/// relay serves wait here.
final class RelayUsage {
    /// The evaluations of all environments, by what became of them.
    final class Counts {
        var forwarded: UInt64 = 0
        var lost: UInt64 = 0
    }

    private struct Key: Hashable {
        let context: EvaluationContext
        let flag: String
        let variation: String
        let error: String

        init(_ served: ServedEvaluation) {
            (self.context, self.flag) = (served.context, served.flag)
            (self.variation, self.error) = (served.variation, served.error)
        }
    }

    private static let bytesMax = WireLimits.client.frameBytesMax - 256

    private let environment: EnvironmentID
    private let upstream: Upstream
    private let metrics: Counts
    private var pending: [Caller: [Key: (time: Timestamp, count: UInt32, bytes: Int)]] = [:]
    private var pendingCount = 0
    private var pendingBytes = 0
    private var reportsInFlight = 0
    private var isSending = false

    init(environment: EnvironmentID, upstream: Upstream, metrics: Counts) {
        self.environment = environment
        self.upstream = upstream
        self.metrics = metrics
    }

    /// Whether no evaluations wait, or none can be sent.
    var isSettled: Bool { !self.isSending && (self.pending.isEmpty || !self.upstream.isConnected) }

    // MARK: Reports

    func forward(_ report: UsageReport, of caller: Caller, for call: any ServiceCall) throws(Status)
    {
        var usage = RelayedUsage(of: caller, in: self.environment)
        usage.report = report.encode()
        usage.json = report.json ?? []
        try self.forward(usage, for: call)
    }

    func forward(_ usage: RelayedUsage, for call: any ServiceCall) throws(Status) {
        guard usage.report.count + usage.json.count + usage.sender.utf8.count <= Self.bytesMax - 512
        else {
            throw Status(
                code: .resourceExhausted,
                message:
                    "a relay passes on reports of less than 1 MiB; send fewer events at a time",
                detail: ErrorDetail(reason: .bodyTooLarge)
            )
        }
        guard self.reportsInFlight < RelayTiming.reportsInFlightMax else { throw .tooManyEvents }
        self.reportsInFlight += 1
        let ticket = WaitingTicket()
        call.userState = ticket
        self.upstream.call(usage, timeout: RelayTiming.syncTimeout) { result in
            self.reportsInFlight -= 1
            guard ticket.isWaitedFor else { return }
            call.userState = nil
            switch result {
            case .success(let receipt): call.answer(receipt)
            case .failure(let status): call.refuse(status.relayed)
            }
        }
    }

    // MARK: Evaluations

    func count(
        _ request: EvaluateRequest,
        _ evaluation: Evaluation,
        of caller: Caller,
        now: Timestamp
    ) {
        var served = ServedEvaluation(request, error: evaluation.errorCode)
        (served.variation, served.time) = (evaluation.variation ?? "", now)
        self.add(served, of: caller)
    }

    private func add(_ served: ServedEvaluation, of caller: Caller) {
        let key = Key(served)
        guard self.pending[caller]?[key] == nil else {
            self.pending[caller]?[key]?.count &+= served.count
            return
        }
        guard self.pendingCount < RelayTiming.evaluationsPendingMax,
            case let bytes = self.size(of: served, by: caller),
            self.pendingBytes + bytes <= RelayTiming.evaluationBytesPendingMax,
            bytes <= Self.bytesMax,
            served.flag.utf8.count <= ClientProtocolLimits.identifierBytesMax
        else {
            self.metrics.lost += UInt64(served.count)
            return
        }
        self.pendingCount += 1
        self.pendingBytes += bytes
        self.pending[caller, default: [:]][key] = (served.time, served.count, bytes)
    }

    private func size(of served: ServedEvaluation, by caller: Caller) -> Int {
        var alone = RelayedUsage(of: caller, in: self.environment)
        alone.evaluations = [served]
        return alone.encode().count
    }

    /// Sends the evaluations that wait, one call at a time.
    func flush() {
        guard !self.isSending, self.upstream.isConnected,
            let caller = self.pending.keys.randomElement()
        else { return }
        let usage = self.takeBatch(of: caller)
        self.isSending = true
        self.upstream.call(usage, timeout: RelayTiming.callTimeout) { result in
            self.isSending = false
            let total = usage.evaluations.reduce(0) { $0 + UInt64($1.count) }
            switch result {
            case .success:
                self.metrics.forwarded += total
                self.flush()
            case .failure(let status)
            where [.overloaded, .noUpstream].contains(status.detail?.reason):
                for served in usage.evaluations {
                    self.add(served, of: caller)
                }
            // They may have been counted, and must not count twice.
            case .failure: self.metrics.lost += total
            }
        }
    }

    private func takeBatch(of caller: Caller) -> RelayedUsage {
        var usage = RelayedUsage(of: caller, in: self.environment)
        var waiting = self.pending.removeValue(forKey: caller) ?? [:]
        var bytes = 0
        for (key, value) in waiting.prefix(RelayTiming.evaluationsPerCallMax)
        where bytes + value.bytes <= Self.bytesMax {
            bytes += value.bytes
            usage.evaluations.append(
                ServedEvaluation(
                    context: key.context,
                    flag: key.flag,
                    variation: key.variation,
                    time: value.time,
                    count: value.count,
                    error: key.error
                )
            )
        }
        self.pendingBytes -= bytes
        self.pendingCount -= usage.evaluations.count
        guard usage.evaluations.count < waiting.count else { return usage }
        for served in usage.evaluations {
            waiting[Key(served)] = nil
        }
        self.pending[caller] = waiting
        return usage
    }
}
