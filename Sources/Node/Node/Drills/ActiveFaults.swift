package import BanderaClientProtocol
package import BanderaTransport
internal import NIOCore

/// The faults that a node is asked to have, and until when.
///
/// Times are those of its monotonic clock, in milliseconds. A fault that is over has no effect: nobody
/// has to end it.
package struct ActiveFaults: Sendable {
    private struct Active {
        let fault: NodeFault
        let until: UInt64
    }

    private var active: [Active] = []

    package init() {}

    /// Begins a fault; one of the same kind that is under way gives way to it.
    ///
    /// Those that concern the process itself are not kept here.
    package mutating func begin(_ fault: NodeFault, until: UInt64, now: UInt64) {
        self.active.removeAll { $0.until <= now || $0.fault.isSameKind(as: fault) }
        guard !fault.concernsProcess else { return }
        self.active.append(Active(fault: fault, until: until))
    }

    /// Ends all of them.
    package mutating func end() { self.active = [] }

    /// When the next fault ends; `nil` when there is none.
    package func nextEnd(now: UInt64) -> UInt64? {
        self.active.lazy.map(\.until).filter { $0 > now }.min()
    }

    /// How much longer the synchronization of a file takes, in milliseconds.
    package func diskDelay(now: UInt64) -> UInt32 {
        for case .slowDisk(let milliseconds) in self.faults(now) { return milliseconds }
        return 0
    }

    /// Whether nothing can be written.
    package func isDiskFull(now: UInt64) -> Bool { self.faults(now).contains(.fullDisk) }

    /// By how much the wall clock is ahead, in milliseconds.
    package func clockAhead(now: UInt64) -> Int64 {
        for case .clock(let milliseconds) in self.faults(now) { return milliseconds }
        return 0
    }

    /// Whether nothing passes the connection to a peer.
    package func isCut(_ peer: UInt64, now: UInt64) -> Bool {
        self.faults(now).contains { $0 == .cut(peer: peer) || $0 == .cut(peer: 0) }
    }

    /// The state of the connection to a peer.
    package func conditions(of peer: UInt64, now: UInt64) -> LinkConditions {
        var conditions = LinkConditions(isCut: self.isCut(peer, now: now))
        for fault in self.faults(now) {
            switch fault {
            case .delay(peer, let milliseconds), .distance(peer, let milliseconds):
                conditions.roundTrip += .milliseconds(Int64(milliseconds))
            case .loss(peer, let percent): conditions.lossPercent = Int(percent)
            default: break
            }
        }
        return conditions
    }

    /// The faults that are under way.
    func faults(_ now: UInt64) -> [NodeFault] {
        self.active.filter { $0.until > now }.map(\.fault)
    }
}

extension NodeFault {
    /// Whether the process ends or stands still by it.
    var concernsProcess: Bool {
        switch self {
        case .kill, .restart, .pause, .corruptLog, .certificate: true
        case .none, .end, .cut, .delay, .distance, .loss, .slowDisk, .fullDisk, .clock: false
        }
    }

    /// The limit that it exceeds, as a sentence; `nil` if it keeps all.
    package var excess: String? {
        switch self {
        case .slowDisk(let delay) where delay > DrillLimits.diskDelayMillisecondsMax:
            "a disk is slowed by at most \(DrillLimits.diskDelayMillisecondsMax) ms"
        case .delay(_, let delay), .distance(_, let delay):
            delay > DrillLimits.linkDelayMillisecondsMax
                ? "a link is delayed by at most \(DrillLimits.linkDelayMillisecondsMax) ms" : nil
        case .loss(_, let percent) where percent > DrillLimits.lossPercentMax:
            "a link loses at most \(DrillLimits.lossPercentMax) % of its packets"
        default: nil
        }
    }

    fileprivate func isSameKind(as other: Self) -> Bool {
        switch (self, other) {
        case (.slowDisk, .slowDisk), (.fullDisk, .fullDisk), (.clock, .clock): true
        case (.cut(let peer), .cut(let another)), (.delay(let peer, _), .delay(let another, _)),
            (.distance(let peer, _), .distance(let another, _)),
            (.loss(let peer, _), .loss(let another, _)):
            peer == another
        default: false
        }
    }
}
