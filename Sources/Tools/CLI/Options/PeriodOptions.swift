internal import ArgumentParser
internal import Flags
internal import TimeZones

/// The options that name a period in the past.
struct PeriodOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("The start: a date, or a duration before now.", valueName: "when")
    )
    var from: String = "24h"

    @Option(
        help: ArgumentHelp(
            "The end: a date, or a duration before now (default: now).",
            valueName: "when"
        )
    )
    var to: String?

    /// The time zone of dates without an offset.
    func zone(_ connection: ConnectionOptions) async throws -> TimeZoneRules {
        try await OrganizationTime.zone(for: [self.from, self.to], connection)
    }

    /// The start and the end; `nil` for now.
    func moments(in zone: TimeZoneRules) throws -> (from: Timestamp, to: Timestamp?) {
        let now = SystemClock.now
        return (
            try MomentText.checked(self.from, .ago, from: "--from", now: now, in: zone),
            try self.to.map { try MomentText.checked($0, .ago, from: "--to", now: now, in: zone) }
        )
    }
}
