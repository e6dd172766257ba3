internal import BanderaWire
internal import Doors
internal import NIOCore
internal import Service
internal import Synchronization

/// How many calls wait for another thread, of each organization and in all.
final class WaitingCalls: Sendable {
    private struct Counts {
        var all = 0
        var byOrganization: [String: Int] = [:]
    }

    private let counts = Mutex(Counts())
    private let perOrganizationMax: Int

    init(perOrganizationMax: Int = NodeLimits.recordReadsPerOrganizationMax) {
        self.perOrganizationMax = perOrganizationMax
    }

    /// Whether there is room for another call about an organization; call `end` after it.
    func begin(_ organization: String) -> Bool {
        self.counts.withLock { counts in
            let own = counts.byOrganization[organization] ?? 0
            guard counts.all < NodeLimits.recordReadsMax,
                own < self.perOrganizationMax
            else { return false }
            counts.all += 1
            counts.byOrganization[organization] = own + 1
            return true
        }
    }

    func end(_ organization: String) {
        self.counts.withLock { counts in
            counts.all -= 1
            let own = (counts.byOrganization[organization] ?? 1) - 1
            counts.byOrganization[organization] = own == 0 ? nil : own
        }
    }
}

/// Whether somebody still waits for an answer from another thread.
final class WaitingTicket: Sendable {
    private let isLeft = Atomic<Bool>(false)

    /// Nobody waits any more.
    func leave() { self.isLeft.store(true, ordering: .relaxed) }

    var isWaitedFor: Bool { !self.isLeft.load(ordering: .relaxed) }
}

/// What another thread finds for a call.
struct AwaitedAnswer<Found: Sendable>: Sendable {
    fileprivate let organization: String
    fileprivate let calls: WaitingCalls
    let ticket = WaitingTicket()
    fileprivate let promise: EventLoopPromise<Result<Found, Status>>

    /// Finds the answer, if somebody still waits for it.
    ///
    /// Call it once, from any thread.
    func fulfil(_ find: () throws(Status) -> Found) {
        defer { self.calls.end(self.organization) }
        guard self.ticket.isWaitedFor else {
            self.promise.succeed(.failure(Status(code: .cancelled)))
            return
        }
        do throws(Status) {
            self.promise.succeed(.success(try find()))
        } catch {
            self.promise.succeed(.failure(error))
        }
    }
}

extension DoorHost {
    /// Lets a call wait for another thread, and hands `proceed`, on this loop, what that finds; ends the call
    /// when it fails.
    ///
    /// - Parameters:
    ///   - organization: whose state or records it is about; each may have only so many calls waiting.
    ///   - refusal: what the call is told when it has.
    /// - Returns: the answer that the other thread is to fulfil; `nil` when the call was refused.
    func awaitAnswer<Found: Sendable>(
        to call: any ServiceCall,
        about organization: String,
        among calls: WaitingCalls,
        otherwise refusal: Status,
        then proceed: @escaping (Found) -> Void
    ) -> AwaitedAnswer<Found>? {
        guard calls.begin(organization) else {
            call.refuse(refusal)
            return nil
        }
        let answer = AwaitedAnswer(
            organization: organization,
            calls: calls,
            promise: self.eventLoop.makePromise(of: Result<Found, Status>.self)
        )
        call.userState = answer.ticket
        let bound = NIOLoopBound((call, proceed), eventLoop: self.eventLoop)
        answer.promise.futureResult.whenSuccess { result in
            bound.value.0.userState = nil
            switch result {
            case .success(let found): bound.value.1(found)
            case .failure(let status): bound.value.0.refuse(status)
            }
        }
        return answer
    }
}
