internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags

extension Mutation {
    /// Makes a rollback and waits until every subscriber has received it.
    ///
    /// - Throws: if a node or a subscriber does not confirm within `limit`, after printing the answer.
    func run(
        in session: ClusterSession,
        on terms: CommandTerms,
        waiting limit: Duration?
    ) async throws {
        guard limit == nil || terms.at.isEmpty else {
            throw CommandFailure.usage("--wait cannot be combined with --at")
        }
        guard let limit, !terms.isDryRun, let environment = self.environment else {
            try await self.run(in: session, on: terms)
            return
        }
        let response = try await self.write(in: session, on: terms)
        // The wait has its own limit.
        CommandClock.stop()
        let revision = response.revision
        func answer(_ summary: DeliverySummary) {
            let change = self.answer(response)
            session.answer(
                AlertRendering.document(RollbackAnswer(change: change, summary: summary))
            )
        }
        let summary: DeliverySummary
        do throws(BanderaError) {
            summary = try await self.deliveries(
                of: revision,
                in: environment,
                session,
                within: limit
            )
        } catch {
            answer(DeliverySummary(revision: revision, deliveries: [], members: nil))
            StandardStreams.error(
                "the flag was rolled back, but you may not see which clients received the "
                    + "change: \(error.message)\n"
            )
            return
        }
        answer(summary)
        for node in summary.missing where summary.reach?.downNodes.contains(node.id) == true {
            StandardStreams.warn(Texts.unreachableDuringRollback(node.id, in: node.region))
        }
        if let warning = summary.warning { StandardStreams.warn(warning) }
        if let failure = summary.failure { throw failure }
    }

    /// The measurements of the nodes when all have confirmed, or when the time is over.
    ///
    /// - Throws: if the caller may not read alerts. Other errors are retried.
    private func deliveries(
        of revision: Revision,
        in environment: EnvironmentID,
        _ session: ClusterSession,
        within limit: Duration
    ) async throws(BanderaError) -> DeliverySummary {
        let request = AlertsRequest(
            organization: environment.organization,
            environment: environment.environment,
            includeAcknowledged: true,
            atLeast: revision
        )
        let lacking = SubscribersRequest(environment: environment, lacking: revision)
        let start = ContinuousClock.now
        var reach: SubscribersResponse?
        var isListed = true
        // A role that can roll back can also read the list of nodes.
        var members: [TopologyNode]?
        var deliveries: [Alert.Delivery] = []
        while true {
            if members == nil { members = try? await session.client.topology().nodes }
            do throws(BanderaError) {
                let alerts = try await session.client.alerts(request).alerts
                let alert = alerts.first { $0.id == revision }
                deliveries = alert?.deliveries ?? deliveries
                // The flag was not changed, so there is nothing to confirm.
                if alert == nil, case .restoreFlag = self.command {
                    (members, isListed) = ([], false)
                }
                if isListed { reach = try await session.client.call(lacking) }
            } catch {
                guard error.code != .unauthorized else { throw error }
                if error.reason == .formatLevel { (reach, isListed) = (nil, false) }
            }
            let summary = DeliverySummary(
                revision: revision,
                deliveries: deliveries,
                members: members,
                reach: reach
            )
            let elapsed = ContinuousClock.now - start
            // A node that has restarted since never reports its measurement.
            let isMeasured =
                summary.isFinal
                || isListed && elapsed > .milliseconds(Alert.Delivery.waitMilliseconds) * 1.2
            if isMeasured && (!isListed || reach?.isComplete == true) || elapsed >= limit {
                // The counts alone would miss the subscribers of a lost relay.
                return isListed && reach == nil
                    ? DeliverySummary(revision: revision, deliveries: deliveries, members: nil)
                    : summary
            }
            // Each list asks all nodes.
            try? await Task.sleep(
                for: min(max(.milliseconds(50), elapsed / 4), .seconds(1), limit - elapsed)
            )
        }
    }
}
