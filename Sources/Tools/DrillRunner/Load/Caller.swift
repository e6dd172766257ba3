internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Drills
internal import Flags
internal import NIOCore

/// A client that makes one call after the other at a steady rate, and repeats each on another node
/// until it is answered or its time is over.
///
/// It prefers a node of its region, and returns there. MUST only be used on its event loop.
final class Caller {
    /// What it calls.
    enum Work {
        /// Writes in this session.
        case write(session: Revision)
        case evaluate
    }

    /// What all callers of a drill share.
    struct Surroundings {
        let links: NodeLinks
        let tenant: DrillTenant
        let recorder: DrillRecorder
        let written: WrittenFlags
        /// Whether a node has a leader and every change.
        let isWell: (Int) -> Bool
    }

    private let work: Work
    /// The nodes by their index, nearest first.
    private let nodes: [Int]
    private let surroundings: Surroundings
    private let eventLoop: any EventLoop
    private let interval: TimeAmount
    private var place = 0
    private var sequence: UInt64 = 0
    private var isStopped = false
    /// Whether a call waits for its answer.
    private(set) var isBusy = false
    private var isFinishing = false

    init(
        _ work: Work,
        nodes: [Int],
        perSecond: Int,
        _ surroundings: Surroundings,
        on eventLoop: any EventLoop
    ) {
        self.work = work
        self.nodes = nodes
        self.surroundings = surroundings
        self.eventLoop = eventLoop
        self.interval = .nanoseconds(1_000_000_000 / Int64(perSecond))
    }

    /// Begins, at a moment of its own within the first interval.
    func start() {
        let delay = Int64.random(in: 0..<max(1, self.interval.nanoseconds))
        self.schedule(in: .nanoseconds(delay)) { $0.next() }
    }

    /// Makes no more calls, but finishes the one that it has begun.
    func finish() { self.isFinishing = true }

    /// Does nothing any more.
    func stop() { self.isStopped = true }

    private func schedule(in delay: TimeAmount, _ body: @escaping (Caller) -> Void) {
        guard !self.isStopped else { return }
        self.eventLoop.assumeIsolated().scheduleTask(in: delay) { body(self) }
    }

    private func next() {
        guard !self.isFinishing else { return }
        self.schedule(in: self.interval) { $0.next() }
        // A call that waits holds up the next ones, as that of a person does.
        guard !self.isBusy else { return }
        self.isBusy = true
        if self.place != 0, self.surroundings.isWell(self.nodes[0]) { self.place = 0 }
        let call: Call
        switch self.work {
        case .write(let session):
            self.sequence += 1
            let number = self.surroundings.written.next()
            let request = WriteRequest(
                session: session,
                sequence: self.sequence,
                command: self.surroundings.tenant.command(number)
            )
            call = Call(number: number, body: request.encode())
        case .evaluate:
            let request = EvaluateRequest(
                environment: self.surroundings.tenant.quiet,
                key: DrillTenant.key(0),
                context: EvaluationContext(targetingKey: "drill")
            )
            call = Call(number: 0, body: request.encode())
        }
        self.attempt(call)
    }

    /// One call, however often it is repeated.
    private struct Call {
        let number: UInt64
        let body: [UInt8]
        let begunAt = DrillRecorder.now
    }

    private func attempt(_ call: Call) {
        let age = (DrillRecorder.now - call.begunAt) / 1_000_000
        guard age < DrillRunLimits.callMilliseconds else {
            self.failed()
            self.isBusy = false
            return
        }
        guard let link = self.surroundings.links[self.nodes[self.place]] else {
            return self.again(call, isRetry: false)
        }
        let method: ClientMethod = if case .write = self.work { .write } else { .evaluate }
        link.unary(
            method.rawValue,
            body: call.body,
            timeout: .milliseconds(DrillRunLimits.attemptMilliseconds)
        ) { result in
            switch result {
            case .success(let bytes): self.answered(call, bytes)
            case .failure: self.again(call, isRetry: true)
            }
        }
    }

    private func again(_ call: Call, isRetry: Bool) {
        self.place = (self.place + 1) % self.nodes.count
        if isRetry {
            self.surroundings.recorder.record { recording, now in
                if case .write = self.work {
                    recording.retriedWrite(at: now)
                } else {
                    recording.retriedEvaluation(at: now)
                }
            }
        }
        self.schedule(in: .milliseconds(DrillRunLimits.retryMilliseconds)) { $0.attempt(call) }
    }

    private func failed() {
        self.surroundings.recorder.record { recording, now in
            if case .write = self.work {
                recording.failedWrite(at: now)
            } else {
                recording.failedEvaluation(at: now)
            }
        }
    }

    private func answered(_ call: Call, _ bytes: [UInt8]) {
        self.isBusy = false
        switch self.work {
        case .write:
            guard let answer = try? WriteResponse.decode(bytes) else { return self.failed() }
            self.surroundings.written.acknowledged(call.number, answer.revision)
            self.surroundings.recorder.record { recording, now in
                recording.acknowledged(begunAt: call.begunAt, at: now)
            }
        case .evaluate:
            guard let answer = try? EvaluateResponse.decode(bytes) else { return self.failed() }
            self.surroundings.recorder.record { recording, now in
                recording.evaluated(isStale: answer.isStale, at: now)
            }
        }
    }
}

@available(*, unavailable)
extension Caller: Sendable {}
