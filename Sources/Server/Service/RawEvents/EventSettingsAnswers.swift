package import BanderaClientProtocol
package import BanderaWire
internal import Events
internal import FlagStore
internal import Flags

extension EventSettingsRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<EventSettingsResponse> {
        guard context.store.hasEnvironment(self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let stream = context.store.keptStream(in: self.environment)
        return .state(
            EventSettingsResponse(
                days: stream?.days ?? 0,
                hashesUsers: stream?.hashesUsers ?? false,
                storage: context.eventStorage.rawValue
            )
        )
    }
}

extension PutEventSettingsRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<WriteResponse> {
        guard context.store.hasEnvironment(self.environment) else {
            throw .noEnvironment(self.environment)
        }
        guard self.days <= EventLimits.daysMax else {
            throw .invalid(.tooManyEventDays(EventLimits.daysMax))
        }
        let present = context.store.keptStream(in: self.environment)
        let hashes = self.hashesUsers ?? present?.hashesUsers ?? false
        var stream = KeptStream(
            in: self.environment,
            days: self.days,
            hashesUsers: hashes,
            now: context.now
        )
        if let present {
            // A user with two kinds of ID would count twice.
            let deletesAll = self.days == 0 || hashes != present.hashesUsers
            guard self.discards || !deletesAll && self.days >= present.days else {
                let loss =
                    deletesAll
                    ? Phrase.deletesAllEvents(self.environment)
                    : .deletesOlderEvents(self.environment, self.days)
                throw Status(code: .failedPrecondition, message: .confirmDiscard(loss))
            }
            if !deletesAll { stream = present }
        }
        stream.days = self.days
        var resource = stream.resource
        resource.revision = present?.revision ?? .zero
        let edit = ResourceEdit(resource: resource, isRemoval: self.days == 0)
        return try context.write(
            ResourceChange([edit], of: self.environment.organization, needing: .manageTenancy),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

extension EraseEventsRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<WriteResponse> {
        guard (1...EventLimits.erasedUsersMax).contains(self.users.count), !self.users.contains("")
        else {
            throw .invalid(.erasedUsersOutOfRange(EventLimits.erasedUsersMax))
        }
        // The history keeps the reason for good.
        guard !self.users.contains(where: { $0.count > 3 && self.reason.contains($0) }) else {
            throw .invalid(.reasonNamesErasedUser)
        }
        let (store, now) = (context.store, context.now)
        let streams = store.environments(of: self.organization).compactMap {
            store.keptStream(in: $0.id)
        }
        // An erasure is needed for as long as a node that was down can return with such events.
        let spent = store.resources(EventKind.erasure, of: self.organization).lazy.filter {
            resource in
            guard let erasure = Erasure(resource) else { return false }
            return erasure.time < streams.first { $0.id == erasure.stream }?.oldest(at: now) ?? now
        }.prefix(EventLimits.erasedUsersMax)
        // One row of the history stands for all environments.
        let summary = Value.document([
            "users": .number(Double(self.users.count)), "until": .string(now.rfc3339),
        ])
        let record = Resource(kind: EventKind.erasure, name: self.organization, content: summary)
        var edits = [ResourceEdit(resource: record, isUnconditional: true)]
        edits += spent.map { ResourceEdit(resource: $0, isRemoval: true, isUnconditional: true) }
        edits += streams.map { ResourceEdit(resource: $0.erasure(of: self.users, now: now)) }
        return try context.write(
            ResourceChange(edits, of: self.organization, needing: .manageTenancy),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

extension ResourceChange {
    /// Edits that the history records.
    init(_ edits: [ResourceEdit], of organization: String, needing action: AccessAction) {
        self.init(
            organization: organization,
            edits: edits,
            permission: action.rawValue,
            isRecorded: true
        )
    }
}
