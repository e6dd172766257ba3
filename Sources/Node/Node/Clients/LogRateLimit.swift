/// Limits log lines per second, so that an overloaded node does not flood its log.
struct LogRateLimit {
    private var second: UInt64 = 0
    private var admitted = 0
    private var suppressed = 0

    /// The number of lines suppressed since the last admitted one; `nil` if this one is suppressed.
    mutating func admit(in second: UInt64) -> Int? {
        if second > self.second { (self.second, self.admitted) = (second, 0) }
        guard self.admitted < NodeLimits.requestWarningsPerSecondMax else {
            self.suppressed += 1
            return nil
        }
        self.admitted += 1
        defer { self.suppressed = 0 }
        return self.suppressed
    }
}
