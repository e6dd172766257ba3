internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaUsage
internal import Flags

/// An hour of simulated visits by example users.
///
/// The cluster evaluates the flags, and the SDK's counters build the reports.
struct ExampleUsage {
    private static let userCount = 240
    /// Nodes accept reports that are up to an hour old.
    private static let minutes = 59
    private static let roles = ["ADMIN", "OWNER", "MEMBER"]
    /// The percentage of visits that evaluate each flag of the example.
    private static let reach: [FlagKey: Int] = [
        ExampleTenant.released: 100, ExampleTenant.flag: 80, FlagKey("bulk_mail"): 35,
        ExampleActivity.faulty: 20,
    ]

    private var users: [(context: EvaluationContext, values: [WatchEvent.Values.FlagValue])] = []
    private var revisions: [FlagKey: Revision] = [:]

    /// Evaluates all flags for each user.
    init(_ client: AdministrationClient) async throws {
        for number in 0..<Self.userCount {
            let companies = ExampleTenant.companies
            let (company, _, plan, region) = companies[number % 7 % companies.count]
            let context = EvaluationContext(
                targetingKey: "user-\(number)",
                company: company,
                plan: plan,
                role: Self.roles[number % Self.roles.count],
                region: region
            )
            let request = EvaluateAllRequest(
                environment: ExampleTenant.environment,
                context: context,
                isLinearizable: number == 0
            )
            self.users.append((context, try await client.call(request).values))
        }
        for flag in try await client.call(ListFlagsRequest(environment: ExampleTenant.environment))
            .flags
        { self.revisions[flag.key] = flag.revision }
    }

    /// Sends one report for each minute.
    func report(to client: AdministrationClient) async throws {
        let now = SystemClock.now
        let recorder = UsageRecorder()
        // Below format level 3, the example has only sums.
        let settings = try? await client.call(
            EventSettingsRequest(environment: ExampleTenant.environment)
        )
        if settings?.days == 0 {
            _ = try? await client.call(
                PutEventSettingsRequest(environment: ExampleTenant.environment, days: 30)
            )
        }
        for age in (0...Self.minutes).reversed() {
            let percentActive = 85 - abs(age - 15)
            let start = Timestamp(
                milliseconds: now.milliseconds - Int64(age) * UsageResolution.minute.milliseconds
            )
            for (context, values) in self.users {
                let visit = "\(age) \(context.targetingKey)"
                guard HyperLogLog.hash(visit) % 100 < percentActive else { continue }
                for value in values { self.use(value, by: context, in: visit, at: start, recorder) }
            }
            var outbox = UsageOutbox(environment: ExampleTenant.environment, start: start)
            recorder.drain { outbox.add($0) }
            outbox.addEvents(from: recorder.events)
            while let report = outbox.next(now: now) {
                outbox.delivered(try await client.call(report))
            }
        }
    }

    /// Counts one evaluation and its events.
    ///
    /// A hash replaces chance, so that every run is the same.
    private func use(
        _ value: WatchEvent.Values.FlagValue,
        by context: EvaluationContext,
        in visit: String,
        at time: Timestamp,
        _ recorder: UsageRecorder
    ) {
        var digits = HyperLogLog.hash("\(visit) \(value.flag.rawValue)")
        func draw(below bound: UInt64) -> Int {
            defer { digits /= bound }
            return Int(digits % bound)
        }
        guard draw(below: 100) < Self.reach[value.flag, default: 0] else { return }
        let variation = value.evaluation.variation
        let isOn = variation == "on" || variation == "semantic"
        var events: [UsageEvent] = [.latency(.milliseconds((isOn ? 32 : 27) + draw(below: 20)))]
        if draw(below: 1_000) < (value.flag == ExampleActivity.faulty ? 45 : 4) {
            events.append(.error)
        }
        if draw(below: 100) < (isOn ? 8 : 6) { events.append(.conversion) }
        if draw(below: 100) < 3 { events.append(.feedback(Double(5 - draw(below: isOn ? 2 : 3)))) }
        recorder.evaluated(value.flag, variation, context)
        let outcomes = events.compactMap { recorder.happened($0, value.flag, variation, context) }
            .flatMap(\.eventTotals)
        for (name, total) in [(BuiltInEvent.evaluation.rawValue, EventTotal(count: 1))] + outcomes {
            var event = RawEvent(name, total, at: time, of: context)
            (event.flag, event.variation) = (value.flag.rawValue, variation ?? "")
            event.revision = self.revisions[value.flag] ?? .zero
            if name == BuiltInEvent.error.rawValue {
                event.metadata = .document(["status": .number(isOn ? 504 : 500)])
            }
            recorder.events.add(event)
        }
    }
}
