internal import Flags

/// Whom a client of one user is for.
extension ClientDriver {
    /// Watches for `context` from now on.
    ///
    /// Until its values arrive there are the last ones for it, or else, while a node is connected, those of the
    /// context before: nobody is left with the values of another user.
    func setContext(_ context: EvaluationContext, signature: String, number: UInt64) {
        // Callers that come at the same time may get here in another order: the last number counts.
        guard !self.isStopped, number > self.contextNumber else { return }
        self.keepValues()
        self.outputs.reporter.broadcast.send(.contextIsChanging)
        let own = self.kept[context]
        let isSame = self.receiver.values?.context.targetingKey == context.targetingKey
        if let own {
            self.loaded = .values(own)
        } else if !isSame, self.watch == nil {
            self.loaded = nil
        } else if self.freshness == .live || self.receiver.source.revision > .zero {
            self.loaded = self.receiver.source
        }
        self.contextNumber = number
        self.contextRefusal = nil
        self.receiver = WatchReceiver(
            environment: self.configuration.environment,
            context: context,
            signature: signature
        )
        self.untold = []
        if self.fixed != nil {
            self.fix()
        } else {
            self.freshness = own == nil ? .stale : .cached
        }
        self.publish()
        if let watch = self.watch {
            self.openWatch(on: watch.connection, address: watch.address)
        } else if own != nil {
            // Nobody can say anything newer now.
            self.tellContext()
            self.outputs.waiters.reached(.zero, isLive: false, context: number)
        }
    }

    /// Says that the values of the present context are in use, once.
    func tellContext() {
        guard self.toldContext < self.contextNumber else { return }
        self.toldContext = self.contextNumber
        self.outputs.reporter.broadcast.send(.contextChanged)
    }

    /// No node has answered for the context of this number in time: the user before is gone all the same.
    func giveUpContext(_ number: UInt64) {
        guard number == self.contextNumber, self.freshness != .live, !self.isStopped else { return }
        if let values = self.loaded?.values,
            values.context.targetingKey != self.receiver.values?.context.targetingKey
        {
            self.loaded = nil
            self.publish()
        }
        let message = "no node has answered for the new context yet"
        self.tell(.failed(BanderaError(.unavailable, message)))
    }

    /// Becomes the client of nobody: the context of this number is none that a node would take.
    func setInvalidContext(_ error: BanderaError, number: UInt64) {
        guard !self.isStopped, number > self.contextNumber else { return }
        self.keepValues()
        self.contextNumber = number
        self.contextRefusal = error
        if let watch = self.watch {
            self.openWatch(on: watch.connection, address: watch.address)
        }
        self.receiver = WatchReceiver(
            environment: self.configuration.environment,
            context: .unsaid
        )
        self.loaded = nil
        self.untold = []
        self.freshness = .stale
        self.publish()
        self.tell(.failed(error))
    }

    /// Gives up the values of the context before: the cluster has refused this one.
    func refuseContext(_ error: BanderaError) {
        guard self.contextNumber > 0, self.freshness != .live,
            let values = self.loaded?.values, values.context != self.receiver.values?.context
        else { return }
        self.loaded = nil
        self.contextRefusal = error
        self.publish()
    }

    /// Keeps the values for the present context, if the cluster has sent them.
    func keepValues() {
        guard self.receiver.hasBasis, let values = self.receiver.values else { return }
        self.kept.keep(values)
    }
}
