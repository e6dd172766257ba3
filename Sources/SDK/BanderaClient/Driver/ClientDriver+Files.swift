internal import BanderaSDKProtocol
internal import Flags
internal import NIOCore
internal import NIOPosix

/// The files that flags are kept in, or come from.
extension ClientDriver {
    /// Reads the last-known-good file on an I/O thread; then connects, if the flags are the cluster's.
    func load() {
        guard let path = self.configuration.lastKnownGoodPath else {
            return self.loaded([], nil)
        }
        let environment = self.configuration.environment
        let isWritten = self.configuration.source == .cluster
        let future = self.onFileThread {
            () -> ([FlagSource], UInt64, BanderaError?) in
            var problem: BanderaError?
            do throws(BanderaError) {
                if isWritten { try SmallFile.checkReplaceable(path) }
            } catch {
                problem = error
            }
            let (sources, epoch) = try LastKnownGoodFile.read(path, environment: environment)
            return (sources, epoch, problem)
        }
        future.assumeIsolated().whenComplete { result in
            switch result {
            case .success(let (sources, epoch, problem)):
                self.loaded(sources, epoch: epoch, problem)
            // An unusable file is no ruleset: evaluations say PROVIDER_NOT_READY until there is one.
            case .failure(let error): self.loaded([], error as? BanderaError)
            }
        }
    }

    private func loaded(_ sources: [FlagSource], epoch: UInt64 = 0, _ problem: BanderaError?) {
        guard !self.isStopped else { return }
        defer { if self.configuration.source == .cluster { self.advance() } }
        if let problem { self.tell(.failed(problem)) }
        self.kept.restore(sources.compactMap(\.values))
        let context = self.receiver.values?.context
        let source =
            if let context {
                self.kept[context].map { FlagSource.values($0) }
            } else {
                sources.first { $0.values == nil }
            }
        if context == nil, source == nil, !sources.isEmpty {
            let message = "cannot use the last-known-good file: it has values instead of rules"
            self.tell(.failed(BanderaError(.invalidConfiguration, message)))
        }
        if self.configuration.source == .nothing {
            if case .rules(let ruleset)? = source { self.fixedRules = ruleset }
            self.fix()
            return self.publish()
        }
        guard let source, self.freshness != .live, !self.receiver.hasBasis else { return }
        self.loaded = source
        if case .rules(let ruleset) = source {
            if epoch != 0, self.watches == 0 {
                self.receiver = WatchReceiver(resuming: ruleset, epoch: epoch)
                self.isResumingFile = true
            }
            self.tap?.received(.replaced, ruleset, epoch: epoch, isCoalesced: false)
        }
        if self.freshness == .stale, self.contextNumber > 0 { self.freshness = .cached }
        self.publish()
    }

    /// Lets changes that follow each other share one write of the file.
    func saveSoon() {
        guard self.configuration.lastKnownGoodPath != nil, self.timers.save == nil else { return }
        let delay = self.configuration.timing.saveDelay.wholeMilliseconds
        self.timers.save = self.schedule(at: self.now + delay) { $0.save() }
    }

    /// Writes the file on an I/O thread, after the write that is under way.
    func save() {
        self.timers.save = nil
        guard let path = self.configuration.lastKnownGoodPath, self.receiver.hasBasis else {
            return
        }
        self.keepValues()
        let sources =
            self.receiver.values == nil
            ? [self.receiver.source] : self.kept.all.map { FlagSource.values($0) }
        let epoch = self.receiver.epoch
        let write = self.saving.assumeIsolated().flatMap {
            self.onFileThread { try LastKnownGoodFile.save(sources, epoch: epoch, to: path) }
        }.nonisolated()
        self.saving = write.recover { _ in }
        write.hop(to: self.eventLoop).assumeIsolated().whenComplete { result in
            guard case .failure(let error) = result, let error = error as? BanderaError else {
                if self.isSavingRefused { self.recovered() }
                self.isSavingRefused = false
                return
            }
            // The next change tries again.
            if !self.isSavingRefused { self.tell(.failed(error)) }
            self.isSavingRefused = true
        }
    }

    /// Deletes the last-known-good file, after the write that is under way.
    func removeFile() {
        self.timers.save.take()?.cancel()
        guard let path = self.configuration.lastKnownGoodPath else { return }
        self.saving = self.saving.assumeIsolated().flatMap {
            self.onFileThread { SmallFile.remove(path) }
        }.nonisolated().recover { _ in }
    }

    /// Reads a file of flags on an I/O thread when it has changed, and looks again soon.
    func readFlags(_ path: String) {
        let mark = self.fileMark
        let environment = self.configuration.fileEnvironment
        let revision = Revision((self.fixed?.revision.rawValue ?? 0) + 1)
        let future = self.onFileThread {
            () -> ([Int]?, Result<Ruleset, BanderaError>?) in
            let found = SmallFile.mark(path)
            guard found == nil || found != mark else { return (found, nil) }
            return (
                found,
                Result { () throws(BanderaError) in
                    try FlagFile.ruleset(path, of: environment, revision: revision)
                }
            )
        }
        future.assumeIsolated().whenComplete { result in
            guard !self.isStopped else { return }
            if case .success(let (mark, outcome)) = result {
                self.fileMark = mark
                switch outcome {
                case nil: break
                case .success(let ruleset)?: self.replaceFlags(ruleset)
                case .failure(let error)?:
                    if self.fileFailure?.message != error.message { self.tell(.failed(error)) }
                    self.fileFailure = error
                }
                if let failure = self.fileFailure { self.outputs.waiters.giveUp(failure) }
            }
            let interval = ClientLimits.flagFileInterval.wholeMilliseconds
            self.timers.file = self.schedule(at: self.now + interval) { $0.readFlags(path) }
        }
    }

    private func onFileThread<Found: Sendable>(
        _ work: @escaping @Sendable () throws -> Found
    ) -> EventLoopFuture<Found> {
        guard self.configuration.connector == nil else { return self.eventLoop.submit(work) }
        return NIOThreadPool.singleton.runIfActive(eventLoop: self.eventLoop, work)
    }

    private func replaceFlags(_ ruleset: Ruleset) {
        self.fileFailure = nil
        self.fixedRules = ruleset
        self.fix()
        self.freshness = .live
        self.untold.append(.replaced(ruleset.revision))
        self.publish()
    }

    /// Makes what evaluations see of the file's rules, as a node does for a client of one user.
    func fix() {
        let environment = self.configuration.environment
        let context = self.receiver.values?.context
        if let context, let own = self.kept[context], self.fixedRules == nil {
            self.fixed = .values(own)
            return
        }
        let rules = self.fixedRules ?? Ruleset(environment: environment)
        guard let context else {
            self.fixed = .rules(rules)
            return
        }
        var values = EvaluatedValues(environment: environment, context: context)
        let all = FlagValues(.rules(rules), for: context, now: self.outputs.published.time.now)
        _ = values.apply(
            .init(
                revision: rules.revision,
                values: all.evaluations.map { .init(flag: $0.key, evaluation: $0.evaluation) },
                isSnapshot: true
            )
        )
        self.fixed = .values(values)
    }
}
