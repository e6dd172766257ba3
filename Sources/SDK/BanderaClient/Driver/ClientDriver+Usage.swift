internal import BanderaSDKProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore

/// Reports what was counted, over the connection that carries the watch.
extension ClientDriver {
    /// Looks what was counted after about an interval, again and again.
    func reportUsageLater() {
        guard self.outputs.recorder != nil, self.stopping == nil,
            case .on(let interval) = self.configuration.usage
        else { return }
        let whole = interval.wholeMilliseconds
        // Up to a fifth sooner or later: clients that started together drift apart.
        let delay = whole + Int64.random(in: -whole / 5...whole / 5, using: &self.generator)
        self.timers.usage = self.schedule(at: self.now + delay) { driver in
            driver.collectUsage()
            driver.reportUsage()
            driver.reportUsageLater()
        }
    }

    /// Reports exposures and outcomes sooner than usage, because guardrails wait for them.
    func reportObservationsLater() {
        guard let recorder = self.outputs.recorder, self.stopping == nil else { return }
        let delay = ClientLimits.observationInterval.wholeMilliseconds
        self.timers.observations = self.schedule(at: self.now + delay) { driver in
            driver.outbox.add(recorder.observations.drain())
            driver.outbox.addEvents(from: recorder.events)
            if driver.outbox.hasObservations || driver.outbox.hasEvents { driver.reportUsage() }
            driver.reportObservationsLater()
        }
    }

    /// Reports what is left, and waits a moment for the node to take it in.
    func reportLastUsage() -> EventLoopFuture<Void> {
        self.timers.usage?.cancel()
        self.collectUsage()
        guard self.watch != nil, self.outbox.isReporting || self.reportUsage() else {
            return self.eventLoop.makeSucceededVoidFuture()
        }
        let promise = self.eventLoop.makePromise(of: Void.self)
        self.usageWaiters.append(promise)
        let timeout = ClientLimits.usageLastReportTimeout.wholeMilliseconds
        self.timers.usage = self.schedule(at: self.now + timeout) { $0.usageIsReported() }
        // What cannot be reported any more does not keep the client from stopping.
        return promise.futureResult.recover { _ in }
    }

    /// Reports what was counted until now; completes when the cluster has committed it.
    func flushUsage() -> EventLoopFuture<Void> {
        self.flushCount += 1
        return self.reportAll().assumeIsolated().flatMap { self.commitAccepted() }.always { _ in
            self.flushCount -= 1
        }.nonisolated()
    }

    /// Repeats the reports that a crash of their node could still lose; the cluster counts each once.
    private func commitAccepted() -> EventLoopFuture<Void> {
        self.forgetOldReports()
        let timeout = TimeAmount.milliseconds(
            self.configuration.timing.callTimeout.wholeMilliseconds
        )
        let failure = BanderaError(.unavailable, "the cluster has not committed what was counted")
        let commits = self.uncommitted.map { accepted -> EventLoopFuture<Void> in
            guard let connection = self.watch?.connection else {
                return self.eventLoop.makeFailedFuture(failure)
            }
            var report = accepted.report
            report.waitsForCommit = true
            let promise = self.eventLoop.makePromise(of: Void.self)
            connection.unary(
                ClientMethod.reportUsage.rawValue,
                body: report.encode(),
                timeout: timeout
            ) { result in
                guard case .success = result else { return promise.fail(failure) }
                self.uncommitted.removeAll { $0.report.number == report.number }
                promise.succeed(())
            }
            return promise.futureResult
        }
        return .andAllSucceed(commits, on: self.eventLoop)
    }

    private func forgetOldReports() {
        self.uncommitted = self.uncommitted.suffix(ClientLimits.uncommittedReportsMax).filter {
            self.now - $0.at < ClientLimits.uncommittedMilliseconds
        }
    }

    private func reportAll() -> EventLoopFuture<Void> {
        self.collectUsage()
        let promise = self.eventLoop.makePromise(of: Void.self)
        if self.outputs.recorder == nil {
            promise.succeed(())
        } else if self.watch == nil || self.isStopped {
            let message = "no node is connected; what was counted is reported later"
            promise.fail(BanderaError(.unavailable, message))
        } else if self.outbox.isReporting || self.reportUsage() {
            self.usageWaiters.append(promise)
        } else {
            promise.succeed(())
        }
        return promise.futureResult
    }

    private func collectUsage() {
        guard let recorder = self.outputs.recorder else { return }
        recorder.drain { self.outbox.add($0) }
        self.outbox.add(recorder.observations.drain())
        self.outbox.addActivity(from: recorder.activity)
        if self.outbox.failures.isEmpty {
            self.outbox.failures = self.outputs.failures?.drain() ?? []
        }
        self.outbox.addEvents(from: recorder.events)
        recorder.statistics = self.outbox.statistics
    }

    /// Nobody will be told of what is left.
    func abandonUsage() {
        self.outputs.recorder?.drain { self.outbox.add($0) }
        self.outbox.abandon()
        self.outputs.recorder?.statistics = self.outbox.statistics
    }

    /// Sends the next report, and those after it until nothing is left; whether there was any.
    @discardableResult
    private func reportUsage() -> Bool {
        guard !self.isStopped, let watch = self.watch,
            var report = self.outbox.next(now: self.outputs.published.time.now)
        else { return false }
        let timeout = self.configuration.timing.callTimeout.wholeMilliseconds
        report.waitsForCommit = self.flushCount > 0
        let isLastAttempt = self.stopping != nil
        watch.connection.unary(
            ClientMethod.reportUsage.rawValue,
            body: report.encode(),
            timeout: .milliseconds(timeout)
        ) { result in
            if case .success(let bytes) = result, let receipt = Self.receipt(bytes) {
                self.isRefusalTold = false
                self.outbox.delivered(receipt)
                if !report.waitsForCommit { self.uncommitted.append((report, self.now)) }
                self.forgetOldReports()
                if let recorder = self.outputs.recorder {
                    self.outbox.catchUp(with: recorder.events)
                }
                self.outputs.recorder?.statistics = self.outbox.statistics
                if !self.reportUsage() { self.usageIsReported() }
            } else {
                if case .failure(let status) = result, Self.isFinal(status) {
                    self.outbox.refused()
                    self.tell(ofRefusal: status)
                } else {
                    self.outbox.failed()
                }
                self.outputs.recorder?.statistics = self.outbox.statistics
                // A client that shuts down has no next interval, so it tries once more now.
                if self.stopping != nil, !isLastAttempt, self.reportUsage() { return }
                let message = "no node has taken in what was counted"
                self.usageIsReported(BanderaError(.unavailable, message))
            }
        }
        return true
    }

    /// Whether the same report would be refused again.
    private static func isFinal(_ status: Status) -> Bool {
        switch status.code {
        case .permissionDenied, .invalidArgument, .unimplemented: true
        default: false
        }
    }

    /// Says that what was counted is dropped; once until a node takes something in again.
    private func tell(ofRefusal status: Status) {
        guard !self.isRefusalTold else { return }
        self.isRefusalTold = true
        let error = BanderaError(
            BanderaError.Code(status),
            "the cluster rejects usage reports, so they are discarded: \(status.message)"
        )
        self.tell(.failed(error))
    }

    private func usageIsReported(_ failure: BanderaError? = nil) {
        let waiters = self.usageWaiters
        self.usageWaiters = []
        for waiter in waiters {
            if let failure { waiter.fail(failure) } else { waiter.succeed(()) }
        }
    }

    private static func receipt(_ bytes: [UInt8]) -> UsageReceipt? {
        do throws(WireError) { return try UsageReceipt.decode(bytes) } catch { return nil }
    }
}
