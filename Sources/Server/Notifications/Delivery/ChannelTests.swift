internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service
internal import Synchronization

/// Sends test messages.
struct ChannelTests: Sendable {
    private static let busy = Status(
        code: .unavailable,
        message: "too many tests are running; try again"
    )

    private let ofOperators = ConcurrencyLimit(refusal: Self.busy)
    private let ofTenants = ConcurrencyLimit(refusal: Self.busy)
    private let tenantRate = ChannelTestRate()

    /// Tests a channel of the node's configuration.
    func answer(
        _ request: TestNotificationRequest,
        in context: ServiceContext,
        _ feature: NotificationsFeature
    ) async throws(Status) -> TestNotificationResponse {
        guard let channel = feature.settings.withLock({ $0[request.channel] }) else {
            throw Status(
                code: .notFound,
                message: "the configuration of node \(context.node.id) has no "
                    + "notification channel \(Value.string(request.channel).json)"
            )
        }
        try context.enter(self.ofOperators, for: "")
        let host = NotificationHost(feature: feature, base: context.host)
        // The result is logged even if the caller leaves.
        let delivery = try await context.host.runtime.shielded {
            let progress = await Self.test(channel.name, on: host) {
                await host.send($0, to: channel)
            }
            // A test also works without a leader.
            context.host.runtime.spawn { await host.write(.progress(progress)) }
            return progress.deliveries[0]
        }
        return TestNotificationResponse(
            delivery: delivery,
            warnings: feature.warnings(in: context.store, about: channel.name)
        )
    }

    /// Tests a channel of an organization.
    func answer(
        _ request: TestChannelRequest,
        in context: ServiceContext,
        _ feature: NotificationsFeature
    ) async throws(Status) -> TestNotificationResponse {
        let channel = try context.channel(request.name, of: request.organization)
        try self.tenantRate.admit(channel.organization, now: context.now)
        try context.enter(self.ofTenants, for: channel.organization)
        let host = NotificationHost(feature: feature, base: context.host).serving(
            channel.organization
        )
        let delivery = try await context.host.runtime.shielded {
            let progress = await Self.test(channel.name, on: host) {
                await host.send($0, to: channel)
            }
            // The second write follows a conflict with a delivery.
            if await !host.write(progress, of: channel) {
                _ = await host.write(progress, of: channel)
            }
            return progress.deliveries[0]
        }
        return TestNotificationResponse(delivery: delivery)
    }

    private static func test(
        _ channel: String,
        on host: NotificationHost,
        send: (EventBatch) async -> DeliveryFailure?
    ) async -> NotificationProgress {
        let id = "test-\(String(UInt64.random(in: 0...UInt64.max), radix: 16))"
        let batch = EventBatch(NotificationEvent(id: id, .test(node: host.id), at: host.now))
        let failure = await send(batch)
        let delivery = batch.delivery(to: channel, from: host.id, failure: failure, now: host.now)
        host.report(delivery)
        return NotificationProgress(channel: channel, cursor: 0, deliveries: [delivery])
    }
}
