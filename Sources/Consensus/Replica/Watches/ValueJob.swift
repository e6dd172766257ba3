internal import Flags

/// The evaluation of a flag for a watch of values, where that takes too long for an event loop.
///
/// Perform it on another thread, then call `WatchHub.evaluated`.
package struct ValueJob: Sendable {
    package let organization: String
    let number: UInt64
    let slot: WatcherSlot
    let context: EvaluationContext
    let now: Timestamp
    fileprivate(set) var round: ValueRound

    /// Evaluates the flag; any thread can.
    package consuming func performed() -> ValueJob {
        let (context, now) = (self.context, self.now)
        self.round.evaluateNext(context, now: now)
        return self
    }
}

/// The watches that wait for a job; an organization has one out at a time, so a closed watch leaves none behind.
struct ValueJobs: Sendable {
    fileprivate var count: UInt64 = 0
    /// For each organization with a job out, the watches behind it.
    fileprivate var waiting: [String: [(number: UInt64, slot: WatcherSlot)]] = [:]
    fileprivate var ready: [ValueJob] = []
}

extension WatchHub {
    /// The jobs that the shell has not been given yet.
    package mutating func takeValueJobs() -> [ValueJob] {
        defer { self.valueJobs.ready = [] }
        return self.valueJobs.ready
    }

    /// Takes a job back, and lets its watch go on.
    package mutating func evaluated(_ job: ValueJob) {
        if case .costly(_, job.number)? = self.cursors[job.slot.rawValue] {
            self.cursors[job.slot.rawValue] = .values(job.round)
            self.enqueue(job.slot)
        }
        self.startValueJob(of: job.organization)
    }

    /// Lets a watch wait until another thread has evaluated the next flag of its round.
    mutating func awaitValueJob(_ round: ValueRound, of slot: WatcherSlot) {
        guard let organization = self.watcher(slot)?.environment.organization else { return }
        self.valueJobs.count += 1
        let (number, isFirst) = (self.valueJobs.count, self.valueJobs.waiting[organization] == nil)
        self.cursors[slot.rawValue] = .costly(round, job: number)
        self.valueJobs.waiting[organization, default: []].append((number, slot))
        if isFirst { self.startValueJob(of: organization) }
    }

    private mutating func startValueJob(of organization: String) {
        var waiting = self.valueJobs.waiting.removeValue(forKey: organization)?[...] ?? []
        while let (number, slot) = waiting.popFirst() {
            guard case .costly(let round, number)? = self.cursors[slot.rawValue],
                let context = self.values.context(of: slot)
            else { continue }
            self.valueJobs.waiting[organization] = Array(waiting)
            self.valueJobs.ready.append(
                ValueJob(
                    organization: organization,
                    number: number,
                    slot: slot,
                    context: context,
                    now: self.evaluationTime,
                    round: round
                )
            )
            return
        }
    }
}
