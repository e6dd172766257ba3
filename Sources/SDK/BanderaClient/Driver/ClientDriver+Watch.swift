internal import BanderaSDKProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore

/// The watch: events in, acknowledgements and credit out.
extension ClientDriver {
    /// Continues the watch on another connection; the previous one is given up.
    func openWatch(on connection: TransportConnection, address: String) {
        let previous = self.watch
        self.receiver.reopened()
        self.acknowledgements.reopened()
        self.watches += 1
        let number = self.watches
        self.watch = Watch(number: number, address: address, connection: connection, call: nil)
        previous?.call?.cancel()
        guard self.contextRefusal?.code != .invalidContext else { return }
        // A node that is behind refuses to continue a watch, but begins one. Its answers keep their order.
        if !self.receiver.request.hasBasis { self.askWhetherStale(number) }
        let events = ClientCallEvents(
            message: { _, message in self.received(message, number) },
            ended: { _, status, _ in self.ended(status, number) }
        )
        var request = self.receiver.request
        request.level = EvaluationLevel.newest
        if request.context == nil { request.subscriber = self.identity }
        self.watch?.call = connection.openStream(
            ClientMethod.watch.rawValue,
            body: request.encode(),
            credit: ClientLimits.watchCredit,
            events: events
        )
        self.tap?.watchOpened()
    }

    /// Finds out whether the node of a watch is behind, and asks again for as long as it is.
    private func askWhetherStale(_ number: UInt64) {
        guard let watch = self.watch, watch.number == number, !self.isStopped else { return }
        let events = ClientCallEvents(ended: { call, status, _ in
            guard status.code == .ok, let watch = self.watch, watch.number == number else { return }
            self.watch?.isStale = call.isStale
            if call.isStale {
                let interval = self.configuration.timing.homeProbeInterval.wholeMilliseconds
                _ = self.schedule(at: self.now + interval) { $0.askWhetherStale(number) }
            } else if watch.isStale, self.staleContext == self.contextNumber {
                self.isHeard(changed: false)
            }
        })
        _ = watch.connection.openStream(
            ClientMethod.whoAmI.rawValue,
            body: WhoAmIRequest().encode(),
            credit: 0,
            endStream: true,
            events: events
        )
    }

    private func received(_ message: ByteBuffer, _ number: UInt64) {
        if self.tap == nil { self.noticeFreeze() }
        guard let watch = self.watch, watch.number == number, !self.isStopped else { return }
        let connection = watch.connection
        self.giveCredit()
        let event: WatchMessage
        do throws(WireError) {
            event = try WatchMessage.decode(received: Array(message.readableBytesView))
        } catch {
            return self.giveUp(connection, "cannot read an event of the watch: \(error.message)")
        }
        self.acknowledgements.received(event.event)
        // A node that lacks the file's revision sends it back, until it finds that the cluster never had it.
        if self.isResumingFile, event.epoch == 0, case .bookmark = event.event { return }
        self.isResumingFile = false
        let outcome = self.receiver.received(event)
        if let tap = self.tap {
            var isCoalesced = false
            if case .changes(let changes) = event.event { isCoalesced = changes.coalesced }
            tap.received(
                outcome,
                self.receiver.ruleset,
                epoch: self.receiver.epoch,
                isCoalesced: isCoalesced
            )
        }
        switch outcome {
        case .nothing:
            // A bookmark of our own revision says that nothing happened while we were away.
            guard self.receiver.hasBasis, !self.receiver.isHoldingChanges,
                self.freshness != .live || self.timers.stale != nil
            else { return }
            return self.isHeard(changed: false)
        case .broken(let reason): return self.giveUp(connection, reason)
        case .replaced: self.untold.append(.replaced(self.receiver.source.revision))
        case .valuesChanged(let keys): self.untold.append(.valuesChanged(keys))
        case .changed(let changes): self.untold.append(contentsOf: changes.map(FlagEvent.changed))
        case .advanced: break
        }
        self.isHeard(changed: outcome != .advanced)
    }

    /// The node answered the watch: its flags are as fresh as the node is.
    private func isHeard(changed: Bool) {
        self.loaded = nil
        self.contextRefusal = nil
        self.trouble.ended()
        self.outputs.waiters.note(trouble: "")
        let isStale = self.watch?.isStale == true
        self.staleContext = isStale ? self.contextNumber : nil
        self.freshness = isStale ? .stale : .live
        self.timers.stale?.cancel()
        self.timers.stale = nil
        if changed { self.saveSoon() }
        guard !self.isPublishing else { return }
        self.isPublishing = true
        // What one turn of the loop brings is published once: publishing copies the ruleset's table.
        self.eventLoop.assumeIsolated().execute { self.publish() }
    }

    private func giveCredit() {
        self.watch?.uncredited += 1
        guard let uncredited = self.watch?.uncredited,
            uncredited >= ClientLimits.watchCreditPortion
        else { return }
        self.watch?.uncredited = 0
        self.watch?.call?.grantCredit(uncredited)
    }

    /// The node cannot be trusted to keep the watch whole: another connection, from our revision.
    private func giveUp(_ connection: TransportConnection, _ reason: String) {
        guard let address = self.watch?.address else { return }
        let message = "\(address): \(reason)"
        self.tell(.failed(BanderaError(.protocolViolation, message)))
        self.closed(address, connection, retryAfter: 0)
    }

    private func ended(_ status: Status, _ number: UInt64) {
        guard let watch = self.watch, watch.number == number else { return }
        let code = BanderaError.Code(status)
        let asked = Int64(status.detail?.retryAfterMilliseconds ?? 0)
        self.closed(watch.address, watch.connection, retryAfter: asked)
        let message = status.message.isEmpty ? "\(status.code)" : status.message
        self.attemptFailed(watch.address, BanderaError(code, message))
        self.tap?.watchEnded(status)
    }

    /// Does what the acknowledgement plan says.
    func acknowledge(_ action: AcknowledgementPlan.Action) {
        switch action {
        case .none: return
        case .wait(let moment):
            self.timers.acknowledgement?.cancel()
            self.timers.acknowledgement = self.schedule(at: moment) { driver in
                driver.acknowledge(driver.acknowledgements.tick(driver.now))
            }
        case .acknowledge(let acknowledgement):
            // Without credit the acknowledgement is dropped: the next one says more anyway.
            self.watch?.call?.send(acknowledgement.encode())
        }
    }
}
