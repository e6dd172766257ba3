import Node
import Testing

struct ExpiryNoticesTests {
    private static let day: Int64 = 86_400

    /// The days before the end at which something is said, when it is looked every day.
    private func said(valid days: Int64, _ notices: inout ExpiryNotices) -> [Int64] {
        stride(from: days, through: -3, by: -1).filter { left in
            notices.isDue(start: 0, end: days * Self.day, now: (days - left) * Self.day)
        }
    }

    @Test func itIsSaid30And7And1DaysBeforeAndAtTheEnd() {
        var notices = ExpiryNotices()
        #expect(self.said(valid: 365, &notices) == [30, 7, 1, 0])
        // Another certificate begins anew.
        #expect(self.said(valid: 400, &notices) == [30, 7, 1, 0])
    }

    @Test func aNodeThatStartsLateSaysItOnce() {
        var notices = ExpiryNotices()
        let end = 365 * Self.day
        let said = [3, 2].map { left in
            notices.isDue(start: 0, end: end, now: end - left * Self.day)
        }
        #expect(said == [true, false])
    }

    @Test func nothingIsSaidOfAShortCertificateThatIsYoung() {
        var notices = ExpiryNotices()
        #expect(self.said(valid: 2, &notices) == [1, 0])
        #expect(self.said(valid: 20, &notices) == [10, 7, 1, 0])
    }
}
