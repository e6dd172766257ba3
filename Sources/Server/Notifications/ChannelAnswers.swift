package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
package import Service

/// The channels of an organization.
extension ChannelsRequest {
    func answer(
        in context: ServiceContext,
        _ tenants: TenantSettings
    ) throws(Status) -> ChannelsResponse {
        let store = context.store
        return ChannelsResponse(
            revision: store.applied,
            channels: try context.tenantChannels(of: self.organization).map {
                $0.summary(in: store)
            },
            canSendEmail: tenants.canSendEmail
        )
    }
}

/// A new or changed channel.
extension PutChannelRequest {
    func answer(
        in context: ServiceContext,
        _ tenants: TenantSettings
    ) async throws(Status) -> WriteResponse {
        let channels = try context.tenantChannels(of: self.organization)
        let exists = channels.contains { $0.name == self.name }
        guard !exists || self.basedOn != .zero else {
            throw Status(code: .alreadyExists, message: .channelExists(self.name))
        }
        guard exists || channels.count < NotificationLimits.tenantChannelsMax else {
            let message = Phrase.tooManyChannels(NotificationLimits.tenantChannelsMax)
            throw Status(Refusal(code: .limitExceeded, message: message))
        }
        var resource: Resource
        do throws(FlagsError) {

            resource = try TenantChannel(self, in: context.store, tenants).resource
        } catch {
            throw Status(
                code: .invalidArgument,
                message: error.phrase,
                detail: ErrorDetail(reason: .invalid)
            )
        }
        resource.revision = self.basedOn ?? resource.revision
        return try await context.write(
            ResourceChange(channel: ResourceEdit(resource: resource)),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

/// The removal of a channel; the leader removes its log.
extension RemoveChannelRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> WriteResponse {
        let channel = try context.channel(self.name, of: self.organization)
        let resource = Resource(
            organization: self.organization,
            kind: TenantChannel.resourceKind,
            name: self.name,
            revision: self.basedOn ?? channel.revision
        )
        return try await context.write(
            ResourceChange(channel: ResourceEdit(resource: resource, isRemoval: true)),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

extension ServiceContext {
    fileprivate func tenantChannels(of organization: String) throws(Status) -> [TenantChannel] {
        guard self.store.organization(organization) != nil else {
            throw Status(code: .notFound, message: .noChannelOwner(organization))
        }
        return self.store.channels(of: organization)
    }

    func channel(
        _ name: String,
        of organization: String
    ) throws(Status) -> TenantChannel {
        guard let channel = self.store.channel(name, of: organization) else {
            throw Status(code: .notFound, message: .noChannel(name))
        }
        return channel
    }
}

extension ResourceChange {
    fileprivate init(channel edit: ResourceEdit) {
        self.init(
            organization: edit.resource.organization,
            edits: [edit],
            permission: AccessAction.manageAccess.rawValue,
            isRecorded: true
        )
    }
}
