package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
package import Flags
internal import Notifications
internal import Synchronization

/// The channels of an organization.
extension ChannelsRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<ChannelsResponse>
    {
        let store = context.store
        return .state(
            ChannelsResponse(
                revision: store.applied,
                channels: try context.tenantChannels(of: self.organization).map {
                    $0.summary(in: store)
                },
                canSendEmail: context.channels?.tenants.canSendEmail ?? false
            )
        )
    }
}

/// A new or changed channel.
extension PutChannelRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<WriteResponse> {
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
            let tenants = context.channels?.tenants ?? TenantSettings()
            resource = try TenantChannel(self, in: context.store, tenants).resource
        } catch {
            throw Status(
                code: .invalidArgument,
                message: error.phrase,
                detail: ErrorDetail(reason: "invalid")
            )
        }
        resource.revision = self.basedOn ?? resource.revision
        return try context.write(
            ResourceChange(channel: ResourceEdit(resource: resource)),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

/// The removal of a channel; the leader removes its log.
extension RemoveChannelRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<WriteResponse> {
        let channel = try context.channel(self.name, of: self.organization)
        let resource = Resource(
            organization: self.organization,
            kind: TenantChannel.resourceKind,
            name: self.name,
            revision: self.basedOn ?? channel.revision
        )
        return try context.write(
            ResourceChange(channel: ResourceEdit(resource: resource, isRemoval: true)),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

/// A test message to a channel of an organization.
extension TestChannelRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<TestNotificationResponse> {
        .node(.testTenantChannel(try context.channel(self.name, of: self.organization)))
    }
}

/// Limits the test messages that each organization sends from one node.
package final class ChannelTestRate: Sendable {
    private static let windowMilliseconds: Int64 = 60_000
    private let windows = Mutex<[String: (end: Int64, count: Int)]>([:])

    package init() {}

    /// Counts a test, or refuses it at the limit.
    package func admit(_ organization: String, now: Timestamp) throws(Status) {
        let time = now.milliseconds
        let window = self.windows.withLock { windows in
            if windows[organization]?.end ?? 0 <= time {
                windows = windows.filter { $0.value.end > time }
            }
            var window = windows[organization] ?? (end: time + Self.windowMilliseconds, count: 0)
            window.count += 1
            windows[organization] = window
            return window
        }
        guard window.count > NotificationLimits.tenantTestsMax else { return }
        let rest = window.end - time
        throw Status(
            code: .resourceExhausted,
            message: .tooManyChannelTests(NotificationLimits.tenantTestsMax, rest / 1_000 + 1),
            detail: ErrorDetail(
                reason: "OVERLOADED",
                retryAfterMilliseconds: UInt32(clamping: rest)
            )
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

    fileprivate func channel(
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
