import Flags
import Testing

struct WorkingHoursTests {
    /// A time in the week of Monday, 23 March 2026, in UTC.
    ///
    /// Madrid's clocks change on its Sunday at 01:00.
    private func time(day: Int64, hour: Int64) -> Timestamp {
        Timestamp(milliseconds: 1_774_224_000_000 + (day * 24 + hour) * 3_600_000)
    }

    @Test func theHoursIncludeTheirStartButNotTheirEnd() throws {
        let hours = try WorkingHours(text: "Mon-Fri 09:00-17:00")
        for (hour, day, opening) in [(3, 0, 9), (9, 0, 9), (16, 0, 16), (17, 1, 9)]
            as [(Int64, Int64, Int64)]
        {
            #expect(
                hours.opening(from: self.time(day: 0, hour: hour))
                    == self.time(day: day, hour: opening)
            )
        }
        #expect(hours.opening(from: self.time(day: 4, hour: 17)) == self.time(day: 7, hour: 9))
    }

    @Test func daysCanWrapAroundTheWeekAndBeListed() throws {
        let friday = self.time(day: 4, hour: 0)
        #expect(
            try WorkingHours(text: "sun-thu 00:00-24:00").opening(from: friday)
                == self.time(day: 6, hour: 0)
        )
        #expect(
            try WorkingHours(text: "Tue,Thu 8:00-12:00").opening(from: friday)
                == self.time(day: 8, hour: 8)
        )
    }

    @Test func daysCanBeSpanishAndHoursWhole() throws {
        #expect(
            try WorkingHours(text: "lun-Mié,sab 9-17")
                == WorkingHours(text: "Mon-Wed,Sat 09:00-17:00")
        )
    }

    @Test func aNightBelongsToTheDayOnWhichItBegins() throws {
        let hours = try WorkingHours(text: "Mon,Fri 22:00-06:00")
        for (hour, opening) in [(3, 22), (23, 23), (29, 29), (30, 118), (125, 125), (126, 190)]
            as [(Int64, Int64)]
        {
            #expect(
                hours.opening(from: self.time(day: 0, hour: hour))
                    == self.time(day: 0, hour: opening)
            )
        }
    }

    @Test func theHoursFollowDaylightSaving() throws {
        let change = self.time(day: 6, hour: 1)
        let offsets = [
            UtcOffset(since: Timestamp(milliseconds: 0), minutes: 60),
            UtcOffset(since: change, minutes: 120),
        ]
        let office = try WorkingHours(text: "Mon-Fri 09:00-17:00 Europe/Madrid", offsets: offsets)
        #expect(office.zone == "Europe/Madrid")
        #expect(office.opening(from: self.time(day: 4, hour: 0)) == self.time(day: 4, hour: 8))
        #expect(office.opening(from: self.time(day: 4, hour: 16)) == self.time(day: 7, hour: 7))
        // The clocks skip 02:30.
        let night = try WorkingHours(text: "Sun 02:30-05:00", offsets: offsets)
        #expect(night.opening(from: self.time(day: 5, hour: 0)) == change)
    }

    @Test(arguments: [
        "Mon-Fri", "09:00-17:00", "Mon- 09:00-17:00", "Mo 09:00-17:00", "Mon 09:00-09:00",
        "Mon 24:00-09:00",
        "Mon 09:00-24:01", "Mon 09:60-17:00", "Mon 9:-17", "Mon 09:00-17:00 UTC more",
    ])
    func otherTextsAreRefused(text: String) {
        #expect(throws: FlagsError.self) {
            try ReleasePlan(steps: [ReleaseStep()], hours: text).validate()
        }
    }
}
