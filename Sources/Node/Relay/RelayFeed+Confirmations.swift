internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Node
internal import Service

/// Linearizable reads on a relay: the upstream says how far the cluster is, and the relay waits until it is as far.
extension RelayFeed {
    /// Those who wait for the flags to be current; one question to the upstream serves many.
    struct Confirmations {
        typealias Waiter = (Result<Revision, Status>) -> Void

        fileprivate var next: [Waiter] = []
        /// `nil` unless a question is under way, or its answer is ahead of the watch.
        fileprivate var asked: [Waiter]?
        fileprivate var answer: RelaySyncResponse?
        /// Tells the answer to the current question from those to abandoned ones.
        fileprivate var round = 0
    }

    /// Calls `proceed` with a revision that the store has, and that includes every write acknowledged before now.
    func whenCurrent(_ proceed: @escaping Confirmations.Waiter) {
        guard self.confirmations.next.count < NodeLimits.clientConnectionsMax else {
            return proceed(.failure(.busy(.tooManyLists)))
        }
        self.confirmations.next.append(proceed)
        self.ask()
    }

    /// Goes on with those whose revision the watch has reached.
    func settleConfirmations() {
        guard let answer = self.confirmations.answer, self.hasFlags,
            self.store.applied >= answer.changed
        else { return }
        self.advance(to: answer.revision, epoch: answer.epoch)
        self.finishRound(.success(answer.revision))
    }

    /// The watch will not bring what the last answer named.
    func failConfirmations() {
        self.finishRound(.failure(.nodeBehind(retryAfter: NodeLimits.behindRetryMilliseconds)))
    }

    /// Asks again on a new connection.
    func repeatConfirmations() {
        self.confirmations.next += self.confirmations.asked.take() ?? []
        self.failConfirmations()
    }

    private func ask() {
        guard self.confirmations.asked == nil, !self.confirmations.next.isEmpty else { return }
        self.confirmations.asked = self.confirmations.next
        self.confirmations.next = []
        let round = self.confirmations.round
        let request = RelaySyncRequest(
            environment: self.environment,
            tag: self.grant?.tag ?? 0,
            isLinearizable: true
        )
        self.upstream.call(request, timeout: RelayTiming.callTimeout) { result in
            guard round == self.confirmations.round else { return }
            switch result {
            case .success(let answer):
                self.adopt(answer)
                guard round == self.confirmations.round else { return }
                self.confirmations.answer = answer
                self.settleConfirmations()
            case .failure(let status): self.finishRound(.failure(status.relayed))
            }
        }
    }

    private func finishRound(_ result: Result<Revision, Status>) {
        let waiters = self.confirmations.asked.take() ?? []
        self.confirmations.answer = nil
        self.confirmations.round += 1
        for waiter in waiters { waiter(result) }
        self.ask()
    }
}

extension Status {
    /// An upstream's refusal as the relay's client gets it, whose own token is not at fault.
    var relayed: Status {
        guard [.unauthenticated, .permissionDenied, .unimplemented, .cancelled].contains(self.code)
        else { return self }
        return Status(code: .unavailable, message: "the cluster refuses this relay; ask a node")
    }
}

extension RelayFeed: ServedState {
    var shared: SharedStore { self.watches.shared }

    func whenCurrent(for call: any ServiceCall, _ proceed: @escaping (Revision) -> Void) {
        let ticket = WaitingTicket()
        call.userState = ticket
        self.whenCurrent { result in
            guard ticket.isWaitedFor else { return }
            call.userState = nil
            switch self.isServing ? result : .failure(.notServed(self.environment, by: self)) {
            case .success(let revision): proceed(revision)
            case .failure(let status): call.refuse(status)
            }
        }
    }
}
