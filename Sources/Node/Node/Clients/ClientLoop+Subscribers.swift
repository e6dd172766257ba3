internal import Service

/// Tells tasks that the state of an organization may have changed.
extension ClientLoop {
    struct Subscriber {
        let organization: String
        let changes: AsyncStream<Void>.Continuation
    }

    func subscribe(
        _ call: any ServiceCall,
        to organization: String,
        _ changes: AsyncStream<Void>.Continuation
    ) {
        self.subscribers[ObjectIdentifier(call)] = Subscriber(
            organization: organization,
            changes: changes
        )
        self.updateWatching()
    }

    func unsubscribe(_ call: any ServiceCall) {
        self.subscribers[ObjectIdentifier(call)] = nil
        self.updateWatching()
    }

    /// Notifies the subscribers of some organizations; `nil` notifies all.
    func notifySubscribers(of organizations: Set<String>?) {
        for subscriber in self.subscribers.values
        where organizations?.contains(subscriber.organization) ?? true {
            subscriber.changes.yield()
        }
    }
}
