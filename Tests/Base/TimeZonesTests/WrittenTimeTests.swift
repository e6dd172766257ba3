import BanderaValues
import Testing
import TimeZones

@Suite struct WrittenTimeTests {
    private func moment(_ text: String, in zone: String = "America/Mexico_City") throws -> String {
        let rules = try #require(try SystemZones.rules(zone))
        return try WrittenTime(parsing: text).moment(in: rules).rfc3339
    }

    @Test(
        arguments: [
            ("2026-12-24", "2026-12-24T06:00:00Z"), (" 2026-12-24 ", "2026-12-24T06:00:00Z"),
            ("2026-12-24 18:00", "2026-12-25T00:00:00Z"),
            ("2026-12-24T18:00", "2026-12-25T00:00:00Z"), ("2026-1-5 9:30", "2026-01-05T15:30:00Z"),
            ("2026-12-24 18:00:01.5", "2026-12-25T00:00:01.500Z"),
            ("2026-12-24 18:00Z", "2026-12-24T18:00:00Z"),
            ("2026-12-24T18:00:00+01:00", "2026-12-24T17:00:00Z"),
            ("2026-12-24 18:00 -0300", "2026-12-24T21:00:00Z"),
        ]
    )
    func datesAsPeopleTypeThem(text: String, expected: String) throws {
        #expect(try self.moment(text) == expected)
    }

    @Test(
        arguments: [
            ("24/12/2026", "write year, month and day"), ("tomorrow", "write year, month and day"),
            ("2026-12", "no day"), ("2026-13-01", "no month from 1 to 12"),
            ("2027-02-29", "the month has 28 days"), ("2026-12-24 18", "no minutes"),
            ("2026-12-24 24:00", "no hour from 0 to 23"),
            ("2026-12-24 6:00 pm", "hours are from 0 to 23"),
            ("2026-12-24 18:00 -06", "incomplete offset"), ("2026-12-24x", "more than a date"),
            ("", "write year, month and day"),
        ]
    )
    func anErrorSaysWhatIsMissing(text: String, expected: String) {
        let error = #expect(throws: FlagsError.self) { try WrittenTime(parsing: text) }
        #expect(error?.message.contains(expected) == true, "\(error?.message ?? "")")
    }

    @Test func timesThatClocksSkipAreRefusedAndDoubleOnesAreTheEarlier() throws {
        let error = #expect(throws: FlagsError.self) {
            try self.moment("2026-03-08 02:30", in: "America/New_York")
        }
        #expect(error?.message.contains("does not exist in America/New_York") == true)
        #expect(
            try self.moment("2026-11-01 01:30", in: "America/New_York") == "2026-11-01T05:30:00Z"
        )
    }

    @Test func aDayWithoutMidnightBeginsWhenTheClocksSay() throws {
        #expect(try self.moment("2027-09-05", in: "America/Santiago") == "2027-09-05T04:00:00Z")
        #expect(throws: FlagsError.self) {
            try self.moment("2027-09-05 00:00", in: "America/Santiago")
        }
    }

    /// What released programs took for a time is still the same time.
    @Test func everyTimeOfRFC3339IsRead() throws {
        for milliseconds in stride(
            from: Int64(-1_000_000_000_000),
            to: 9_000_000_000_000,
            by: 77_777_777_777
        ) {
            let moment = Timestamp(milliseconds: milliseconds)
            #expect(try WrittenTime(parsing: moment.rfc3339).moment(in: .utc) == moment)
        }
    }
}
