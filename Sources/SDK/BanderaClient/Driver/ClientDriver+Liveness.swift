internal import BanderaPlatform
internal import BanderaSDKProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore

/// How the client and its node each know that the other is current.
extension ClientDriver {
    /// Notes each second that the process runs, and asks again for a revision that somebody waits for.
    func pulse() {
        self.prepareWait(for: self.outputs.waiters.wantedRevision)
        self.timers.pulse = self.schedule(at: self.now + ClientLimits.pulseMilliseconds) {
            $0.pulse()
        }
    }

    /// Asks for what a wait needs: a new connection after a freeze, and a bookmark for a revision.
    func prepareWait(for revision: Revision) {
        self.noticeFreeze()
        if revision > self.outputs.published.publication.revision { self.signal(wanting: revision) }
    }

    /// Gives up the watch if the process has not run for a while: what waited in its socket proves nothing.
    func noticeFreeze() {
        guard self.configuration.source == .cluster, !self.isStopped else { return }
        let now = CoarseSystemClock.now
        let limit = max(
            self.configuration.timing.staleAfter.wholeMilliseconds,
            ClientLimits.freezeMillisecondsMin
        )
        if now.milliseconds(since: exchange(&self.awakeAt, with: now)) > limit,
            self.freshness == .live
        {
            self.becomeStale()
            if let watch = self.watch {
                self.closed(watch.address, watch.connection, retryAfter: 0)
            }
        }
        self.outputs.published.trust(until: now.advanced(by: limit))
    }

    /// Acknowledges outside the plan: as a sign of life, to ask for a bookmark, or to say goodbye.
    func signal(wanting wanted: Revision = .zero, isLeaving: Bool = false) {
        // The acknowledgements of a relay speak for its subscribers.
        let revision =
            self.tap == nil && self.freshness == .live
            ? self.outputs.published.publication.revision : .zero
        self.watch?.call?.send(
            WatchAcknowledgement(revision: revision, wanted: wanted, isLeaving: isLeaving).encode()
        )
    }
}

extension SubscriberIdentity {
    init(_ configuration: ClientConfiguration) {
        self.init(
            id: configuration.subscriberID ?? Self.id(.random(in: 0 ... .max)),
            application: configuration.application.line(bytesMax: ClientLimits.nameBytesMax),
            host: systemHostName,
            sdk: "swift/\(ProductVersion.text)",
            region: configuration.region
        )
    }
}
