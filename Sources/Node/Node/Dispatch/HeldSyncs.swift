package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
internal import FlagStore
package import Flags
package import NIOCore
package import Relaying
internal import Replica
package import Service

/// The announcements of relays that wait, on one event loop, for a change of the credentials.
package final class HeldSyncs {
    private struct Held {
        let ticket = WaitingTicket()
        let deadline: NIODeadline
        /// The IDs of the relays that it announces.
        let relays: [UInt64]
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
            relays: request.relays.map(\.id),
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

    /// Answers the announcements whose time is up, or for whose relays something waits.
    package func releaseDue(with mailbox: RelayMailbox) {
        guard !self.isEmpty else { return }
        let (now, addressees) = (self.eventLoop.now, mailbox.addressees)
        for (key, all) in self.held {
            let wanted = addressees[key.environment] ?? []
            let isDue = { (held: Held) in
                held.deadline <= now || !wanted.isDisjoint(with: held.relays)
            }
            let due = all.filter(isDue)
            guard !due.isEmpty else { continue }
            self.held[key] = due.count == all.count ? nil : all.filter { !isDue($0) }
            self.answer(due)
        }
    }

    private func answer(_ released: [Held]) {
        self.count -= released.count
        for held in released where held.ticket.isWaitedFor { held.answer() }
    }
}

extension RelaySyncRequest {
    /// Whether the answer includes the credentials with this tag; earlier releases name no tag in a linearizable read.
    package func wantsAccess(of tag: UInt64) -> Bool {
        tag != self.tag && (self.tag != 0 || !self.isLinearizable)
    }
}

extension ServiceCall {
    /// Ends the call with a receipt, or with a failure.
    package func confirm(unless failure: Status?) {
        if let failure { self.refuse(failure) } else { self.answer(SubscriberReceipt()) }
    }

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
