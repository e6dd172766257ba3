import Flags
import Notifications
import Testing
import WebClient

/// The rules that Slack, Alertmanager and mail servers set for their clients.
struct ReceiverTests {
    private let incident = NodeIncident(kind: .nodeUnhealthy, node: 2, startedAt: start)

    private func body(_ events: [NotificationEvent], at now: Timestamp) throws -> String {
        let channel = try settings(slack.replacing("slack", with: "alertmanager")).channels[0]
        let writer = MessageWriter(channel: channel, cluster: "c", link: nil, now: now)
        let batch = try #require(EventBatch(events))
        guard case .request(let request) = writer.message(for: batch) else { return "" }
        return request.body ?? ""
    }

    @Test(arguments: [(0, 1), (30, 30), (600, 600), (Int.max, 3_600)])
    func retryAfterIsObeyedForUpToAnHour(asked: Int, seconds: Int) {
        var progress = ChannelProgress(channel: "ops", node: 1)
        let failure = DeliveryFailure(status: 429, retryAfterSeconds: asked)
        _ = progress.attempted(EventBatch(alert()), failure: failure, now: start)
        #expect(!progress.isDue(at: start.advanced(by: Int64(seconds) * 1_000 - 1)))
        #expect(progress.isDue(at: start.advanced(by: Int64(seconds) * 1_000)))
    }

    @Test func slackGetsOneMessagePerSecondAlsoAfterAnEdit() throws {
        var progress = ChannelProgress(channel: "ops", node: 1)
        progress.spacing = try settings(slack).channels[0].spacing
        #expect(progress.isDue(at: start))
        _ = progress.attempted(EventBatch(alert()), failure: nil, now: start)
        progress.resetBackoff()
        #expect(!progress.isDue(at: start.advanced(by: 999)) && !progress.isRetrying)
        #expect(progress.isDue(at: start.advanced(by: 1_000)))
    }

    @Test(arguments: [(Int64(10_000), Int64(0)), (100_000, 40_000)])
    func aResolvedIncidentEndsInThePastButNotBeforeItsStart(duration: Int64, end: Int64) throws {
        let now = start.advanced(by: duration)
        let body = try self.body(
            [NotificationEvent([self.incident].resolved()[0], now: now)],
            at: now
        )
        #expect(body.contains(#""endsAt":"\#(start.advanced(by: end).rfc3339)""#))
    }

    @Test func aRepeatedAlertKeepsItsEnd() throws {
        var repeated = RepeatedEvents()
        repeated.add(EventBatch(alert()), deliveredAt: start)
        let later = start.advanced(by: 3_599_000)
        let events = repeated.events(open: [], now: later)
        #expect(try self.body(events, at: later) == self.body([alert()], at: start))
        #expect(repeated.events(open: [], now: start.advanced(by: 3_600_000)).isEmpty)
    }

    @Test func aResolvedIncidentIsRepeatedForFiveMinutesUnlessItBeginsAgain() {
        let begun = NotificationEvent(self.incident, now: start)
        let ended = NotificationEvent([self.incident].resolved()[0], now: start)
        var repeated = RepeatedEvents()
        for event in [begun, ended] { repeated.add(EventBatch(event), deliveredAt: start) }
        var reopened = repeated
        #expect(reopened.events(open: [self.incident], now: start) == [begun])
        #expect(repeated.events(open: [], now: start.advanced(by: 300_000)).map(\.id) == [ended.id])
        #expect(repeated.events(open: [], now: start.advanced(by: 300_001)).isEmpty)
    }

    @Test func onlyTheLatestAlertsAreRepeated() {
        var repeated = RepeatedEvents()
        for id in 1...101 { repeated.add(EventBatch(alert(id: "\(id)")), deliveredAt: start) }
        #expect(repeated.events(open: [], now: start).map(\.id) == (2...101).map { "\($0)" })
    }

    @Test(arguments: ["", "a/b", "a%0D%0ARSET", "a b", "a?b"])
    func thePathOfAMailServerIsAHostName(path: String) {
        #expect(
            MailServer("smtp://example.com:25/node1.example.com", allowsPlaintext: false) != nil
        )
        #expect(MailServer("smtp://example.com:25/\(path)", allowsPlaintext: false) == nil)
    }
}
