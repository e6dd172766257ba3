package import BanderaClientProtocol
internal import BanderaTLS
internal import FlagStore
package import Flags
package import NIOCore
internal import Relaying
internal import Replica
package import Service

/// The announcements of relays that wait, on one event loop, for a change of the credentials.
package final class HeldSyncs {
    private struct Held {
        let ticket = WaitingTicket()
        let deadline: NIODeadline
        let answer: () -> Void
    }

    private struct Key: Hashable {
        let environment: EnvironmentID
        let tag: UInt64
    }

    private var held: [Key: [Held]] = [:]
    private var count = 0
    /// What the host noted of its state when it last looked for changes.
    var mark: [UInt64] = []

    private let eventLoop: any EventLoop

    package init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    var isEmpty: Bool { self.count == 0 }

    /// Calls `answer` at once if there is news for the relay, and otherwise when there is or the time is up.
    package func hold(
        _ request: RelaySyncRequest,
        of call: any ServiceCall,
        tag: UInt64,
        _ answer: @escaping () -> Void
    ) {
        guard request.tag == tag, call.isWatching, !request.isLeaving, !request.isLinearizable,
            self.count < NodeLimits.clientConnectionsMax
        else { return answer() }
        let held = Held(
            deadline: self.eventLoop.now + .milliseconds(RelayLimits.holdMilliseconds),
            answer: answer
        )
        call.userState = held.ticket
        self.held[Key(environment: request.environment, tag: tag), default: []].append(held)
        self.count += 1
    }

    /// Answers the announcements for which `isOutdated` holds.
    package func release(where isOutdated: (EnvironmentID, _ tag: UInt64) -> Bool) {
        for key in Array(self.held.keys) where isOutdated(key.environment, key.tag) {
            self.answer(self.held.removeValue(forKey: key) ?? [])
        }
    }

    package func releaseDue() {
        guard !self.isEmpty else { return }
        let now = self.eventLoop.now
        for (key, all) in self.held {
            let due = all.prefix { $0.deadline <= now }
            guard !due.isEmpty else { continue }
            self.held[key] = due.count == all.count ? nil : Array(all.dropFirst(due.count))
            self.answer(Array(due))
        }
    }

    private func answer(_ released: [Held]) {
        self.count -= released.count
        for held in released where held.ticket.isWaitedFor { held.answer() }
    }
}

extension ServiceCall {
    /// Whether the caller has shown a relay certificate.
    package var isCertifiedRelay: Bool { self.certificate?.identity.isRelay == true }
}

extension WatchServer {
    /// The answer to a relay, without the credentials.
    package func syncResponse(tag: UInt64, in environment: EnvironmentID) -> RelaySyncResponse {
        let store = self.store
        return RelaySyncResponse(
            tag: tag,
            revision: store.applied,
            epoch: store.cluster.epoch(at: store.applied),
            changed: inPlace(&self.hub) { $0.changed(environment) }
        )
    }
}
