import Testing

@testable import Node

struct CopyPaceTests {
    private static let millisecond: UInt64 = 1_000_000

    /// 1,000 bytes take a second.
    private var pace = CopyPace(bytesPerSecond: 1_000, now: 0)

    private mutating func wait(having bytes: UInt64, at milliseconds: UInt64) -> UInt64 {
        self.pace.wait(having: bytes, now: milliseconds * Self.millisecond) / Self.millisecond
    }

    @Test mutating func theTimeOfCopyingIsNotWaitedAgain() {
        #expect(self.wait(having: 500, at: 200) == 300)
        #expect(self.wait(having: 1_000, at: 900) == 100)
        #expect(self.wait(having: 1_500, at: 1_500) == 0)
    }

    @Test mutating func aLongStallIsNotMadeUpInABurst() {
        #expect(self.wait(having: 500, at: 60_000) == 0)
        #expect(self.wait(having: 1_000, at: 60_000) == 400)
    }
}
