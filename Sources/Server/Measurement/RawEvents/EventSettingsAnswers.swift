package import BanderaClientProtocol
package import BanderaWire
internal import Events
internal import FlagStore
internal import Flags
package import Service

extension EventSettingsRequest {
    func answer(
        in context: ServiceContext,
        storage: SQLDialect
    ) throws(Status) -> EventSettingsResponse {
        guard context.store.hasEnvironment(self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let stream = context.store.keptStream(in: self.environment)
        return EventSettingsResponse(
            days: stream?.days ?? 0,
            hashesUsers: stream?.hashesUsers ?? false,
            storage: storage.rawValue,
            readers: (stream?.readers ?? .viewer).rawValue
        )
    }
}

extension PutEventSettingsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> WriteResponse {
        guard context.store.hasEnvironment(self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let present = context.store.keptStream(in: self.environment)
        let days = self.days ?? present?.days ?? EventLimits.daysDefault
        guard days <= EventLimits.daysMax else {
            throw .invalid(.tooManyEventDays(EventLimits.daysMax))
        }
        let hashes = self.hashesUsers ?? present?.hashesUsers ?? false
        var stream = KeptStream(
            in: self.environment,
            days: days,
            hashesUsers: hashes,
            now: context.now
        )
        if let present {
            // A user with two kinds of ID would count twice.
            let deletesAll = days == 0 || hashes != present.hashesUsers
            guard self.discards || !deletesAll && days >= present.days else {
                let loss =
                    deletesAll
                    ? Phrase.deletesAllEvents(self.environment)
                    : .deletesOlderEvents(self.environment, days)
                throw Status(code: .failedPrecondition, message: .confirmDiscard(loss))
            }
            if !deletesAll { stream = present }
        }
        stream.days = days
        stream.readers =
            try self.readerRole(at: context.store.cluster.format) ?? present?.readers ?? .viewer
        var resource = stream.resource
        resource.revision = present?.revision ?? .zero
        let edit = ResourceEdit(resource: resource, isRemoval: days == 0)
        return try await context.write(
            ResourceChange([edit], of: self.environment.organization, needing: .manageTenancy),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }

    private func readerRole(at format: UInt32) throws(Status) -> Role? {
        guard !self.readers.isEmpty else { return nil }
        guard let role = Role(rawValue: self.readers), role.isHuman, role != .superAdmin else {
            throw .invalid(.invalidEventReaders)
        }
        // Nodes of earlier releases would ignore the limit.
        guard role == .viewer || format >= FormatLevel.fourth else { throw .formatTooLow }
        return role
    }
}
