package import BanderaClientProtocol
package import Flags
package import Service
internal import Synchronization

/// One watch of this server.
///
/// Its event loop records the progress without a lock, and any thread reads it.
package final class Subscription: Sendable {
    let environment: EnvironmentID
    private let identity: SubscriberIdentity
    private let token: String
    private let receivesValues: Bool
    private let acknowledged: Atomic<UInt64>
    private let sentValues = Atomic<UInt64>(0)
    private let heardAt: Atomic<Int64>
    private let isEvaluating = Atomic(false)
    private let isRelay = Atomic(false)
    private let isLeaving = Atomic(false)

    /// - Parameters:
    ///   - identity: as the client states it.
    ///   - basis: the revision that it has come with.
    package init(
        _ request: WatchRequest,
        identity: SubscriberIdentity,
        by caller: Caller,
        basis: Revision,
        now: Timestamp
    ) {
        var identity = identity
        // Anybody can have the token of a web page, and its users are not listed.
        if request.context != nil { identity = SubscriberIdentity() }
        if identity.application.isEmpty { identity.application = caller.applicationName }
        self.identity = SubscriberIdentity(
            id: identity.id.boundedID,
            application: identity.application.bounded,
            host: identity.host.bounded,
            sdk: identity.sdk.boundedWord,
            region: identity.region.boundedWord
        )
        self.environment = request.environment
        self.token = caller.token ?? ""
        self.receivesValues = request.context != nil
        self.acknowledged = Atomic(basis.rawValue)
        self.heardAt = Atomic(now.milliseconds)
    }

    /// Records an acknowledgement, of whose revision only `revision` is credible.
    package func acknowledge(
        _ progress: WatchAcknowledgement,
        upTo revision: Revision,
        now: Timestamp
    ) {
        self.heardAt.store(now.milliseconds, ordering: .relaxed)
        if progress.tally != nil { self.isRelay.store(true, ordering: .relaxed) }
        if progress.isLeaving { self.isLeaving.store(true, ordering: .relaxed) }
        guard progress.tally?.isPending != true else { return }
        self.acknowledged.store(revision.rawValue, ordering: .relaxed)
    }

    /// Records that the client gets a snapshot, which may be of another history.
    package func restart() { self.acknowledged.store(0, ordering: .relaxed) }

    /// Records that values were sent; their receiver gets no other changes, so it lacks none once it has these.
    package func sent(valuesOf revision: Revision) {
        self.sentValues.store(revision.rawValue, ordering: .relaxed)
    }

    /// Records whether its next values are still being evaluated.
    package func awaitsValues(_ awaits: Bool) {
        self.isEvaluating.store(awaits, ordering: .releasing)
    }

    /// Its row on a server that has the revision `applied`.
    func status(applied: Revision, now: Timestamp) -> SubscriberStatus {
        let heardAt = Timestamp(milliseconds: self.heardAt.load(ordering: .relaxed))
        let acknowledged = self.acknowledged.load(ordering: .relaxed)
        let hasValues =
            self.receivesValues && !self.isEvaluating.load(ordering: .acquiring)
            && acknowledged >= self.sentValues.load(ordering: .relaxed)
        // Only clients with an ID promise signs of life.
        let isSilent =
            !self.identity.id.isEmpty
            && now.milliseconds(since: heardAt) > SubscriberLimits.silenceMilliseconds
        return SubscriberStatus(
            id: self.identity.id,
            application: self.identity.application,
            host: self.identity.host,
            sdk: self.identity.sdk,
            token: self.token,
            region: self.identity.region,
            server: "",
            isRelay: self.isRelay.load(ordering: .relaxed),
            state: self.isLeaving.load(ordering: .relaxed)
                ? .stopped : isSilent ? .silent : .connected,
            revision: hasValues ? applied : Revision(acknowledged),
            heardAt: heardAt,
            count: 1
        )
    }
}

extension Caller {
    /// The name of an application that states none.
    var applicationName: String {
        let actor = ActorID(self.actor)
        if case .sdk = actor { return self.actor }
        return actor.shortName
    }
}

extension String {
    /// A client's text as a server keeps it.
    var bounded: String { self.line(bytesMax: SubscriberLimits.textBytesMax) }

    /// The same for an SDK or a region.
    var boundedWord: String { self.line(bytesMax: SubscriberLimits.textBytesMax / 2) }

    /// A client's ID; empty if it is malformed.
    var boundedID: String {
        self.utf8.count <= SubscriberLimits.idBytesMax && UInt64(self, radix: 16) != nil ? self : ""
    }
}
