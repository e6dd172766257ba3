internal import Flags
internal import NIOCore
internal import NIOPosix

/// What evaluations see, and the file that they start from next time.
extension ClientDriver {
    /// Publishes what evaluations are made from, then tells everybody who waits for it.
    func publish() {
        self.isPublishing = false
        guard !self.isStopped else { return }
        if let tap = self.tap {
            self.untold = []
            self.tellFreshness()
            return tap.published(self.freshness)
        }
        let source: FlagSource?
        if let fixed = self.fixed {
            source = fixed
        } else if self.freshness == .live || self.receiver.source.revision > .zero {
            source = self.receiver.source
        } else {
            source = self.loaded
        }
        self.outputs.published.publish(
            PublishedRuleset.Publication(
                source: source,
                freshness: self.freshness,
                absence: self.contextRefusal == nil ? .providerNotReady : .invalidContext
            )
        )
        guard let source else { return }
        let untold = self.untold
        self.untold = []
        for event in untold { self.tell(event) }
        self.tellFreshness()
        self.outputs.reporter.metrics.reached(source.revision)
        // Nobody waits for more than the stale flags of a node that is cut off.
        let isSettled =
            self.freshness == .live || self.fixed != nil || self.staleContext == self.contextNumber
        if isSettled { self.tellContext() }
        self.outputs.waiters.reached(
            source.revision,
            isLive: isSettled,
            context: isSettled ? self.contextNumber : nil
        )
        if self.freshness == .live {
            if !self.isSavingRefused, self.fileFailure == nil { self.recovered() }
            self.acknowledge(self.acknowledgements.processed(source.revision, now: self.now))
        }
    }

    func tellFreshness(isRecovery: Bool = false) {
        guard isRecovery || self.toldFreshness != self.freshness else { return }
        let isRecovery = isRecovery || self.toldFreshness == .stale
        self.toldFreshness = self.freshness
        let event = self.freshness == .stale ? FlagEvent.stale : .ready(self.freshness)
        // Values are stale for a moment when the context changes: no log needs that.
        self.outputs.reporter.tell(
            event,
            isLogged: self.toldContext == self.contextNumber,
            cause: self.trouble.causes,
            isRecovery: isRecovery
        )
    }

    /// No watch is connected: unless one is soon, what we have is stale.
    func disconnected() {
        guard self.timers.stale == nil, self.freshness != .stale, !self.isStopped else { return }
        let age = self.configuration.timing.staleAfter.wholeMilliseconds
        self.timers.stale = self.schedule(at: self.now + age) { $0.becomeStale() }
    }

    func becomeStale() {
        self.timers.stale.take()?.cancel()
        self.freshness = .stale
        self.publish()
    }
}
