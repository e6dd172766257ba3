internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Notifications
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// Connects the notifier to the consensus loop and to callers.
extension ClientLoop {
    private var hasNotifications: Bool { self.store.cluster.format >= FormatLevel.epochs }

    func observeCluster(then proceed: @escaping (ClusterObservation?) -> Void) {
        let pending = PendingCall.nodes(nil) { report in
            guard self.hasNotifications else { return proceed(nil) }
            let local = self.surroundings.local
            var cluster = ClusterObservation(node: local.id.rawValue, now: self.now)
            cluster.settings = self.surroundings.notifier.settings.withLock { $0 }
            cluster.leader = report.view(of: local.id)?.vitals?.leader?.rawValue
            cluster.members = report.statuses(seenFrom: local)
            cluster.state = self.store.cluster.notifications
            cluster.applied = self.store.applied
            if self.store.cluster.format >= FormatLevel.events {
                cluster.drill = self.drill ?? ""
                cluster.brokenLinks = report.links.filter(\.isBroken)
            }
            cluster.certificates = self.expiringCertificates(drill: cluster.drill)
            cluster.isBackupFailing = self.surroundings.metrics.backups.withLock {
                $0?.isFailing ?? false
            }
            proceed(cluster)
        }
        self.ask(pending) { .nodes($0) }
    }

    func submit(notifying command: Command, then proceed: @escaping (Bool) -> Void) {
        guard self.hasNotifications else { return proceed(false) }
        self.submitOwn(WriteRequest(command: command), .background(proceed))
    }

    func testChannel(_ name: String, for call: any ServiceCall) throws(Status) {
        let notifier = self.surroundings.notifier
        guard let channel = notifier.settings.withLock({ $0[name] }) else {
            throw Status(
                code: .notFound,
                message: "the configuration of node \(self.surroundings.local.id.rawValue) has no "
                    + "notification channel \(Value.string(name).json)"
            )
        }
        let warnings = notifier.warnings(in: self.store, about: name)
        let refusal = Status(code: .unavailable, message: "too many tests are running; try again")
        let answer = self.awaitAnswer(
            to: call,
            about: "",
            among: notifier.testCalls,
            otherwise: refusal
        ) {
            call.answer(TestNotificationResponse(delivery: $0, warnings: warnings))
        }
        if let answer { notifier.test(.configured(channel), answer) }
    }

    func test(_ channel: TenantChannel, for call: any ServiceCall) throws(Status) {
        let notifier = self.surroundings.notifier
        try notifier.tenantTestRate.admit(channel.organization, now: self.now)
        let answer = self.awaitAnswer(
            to: call,
            about: channel.organization,
            among: notifier.tenantTestCalls,
            otherwise: Status(code: .unavailable, message: "too many tests are running; try again")
        ) { call.answer(TestNotificationResponse(delivery: $0)) }
        if let answer { notifier.test(.tenant(channel), answer) }
    }

    private func expiringCertificates(drill: String) -> [NodeIncident] {
        let now = self.now
        return self.surroundings.certificates.validities.compactMap { name, start, end in
            ExpiryNotices.stage(start: start, end: end, now: now.milliseconds / 1_000).map { days in
                NodeIncident(
                    kind: .certificateExpiring,
                    node: self.surroundings.local.id.rawValue,
                    startedAt: now,
                    cause: days == 0 ? NodeIncident.expired : days == 1 ? "1_day" : "\(days)_days",
                    certificate: name,
                    expiresAt: Timestamp(milliseconds: end * 1_000),
                    drill: drill
                )
            }
        }
    }
}
