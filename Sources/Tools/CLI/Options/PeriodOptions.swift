internal import ArgumentParser
internal import Flags
internal import TimeZones

/// The options that name a period in the past.
struct PeriodOptions: ParsableArguments {
    private static let defaultStart = "24h"

    @Option(
        help: ArgumentHelp("The start: a date, or a duration before now.", valueName: "when")
    )
    var from: String = Self.defaultStart

    @Option(
        help: ArgumentHelp(
            "The end: a date, or a duration before now (default: now).",
            valueName: "when"
        )
    )
    var to: String?

    /// Whether it is the period that applies without options.
    var isDefault: Bool { self.from == Self.defaultStart && self.to == nil }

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
