package import Flags

/// A range of time, cut into the fewest minutes, hours and days of recorded usage.
package struct UsageSpans: Sendable {
    /// The range, with each end widened to the finest period that is still kept there.
    package let range: Range<Timestamp>
    /// Ranges of whole periods, which together are `range`.
    package private(set) var spans: [(resolution: UsageResolution, range: Range<Timestamp>)] = []

    /// Cuts the time from `from` until `to`, as far as it is past and still kept.
    package init(from: Timestamp, to: Timestamp, now: Timestamp) {
        func finest(at time: Timestamp) -> UsageResolution {
            [.minute, .hour].first { $0.oldestKept(at: now) <= time } ?? .day
        }
        let first = min(max(from, UsageResolution.day.oldestKept(at: now)), now)
        let last = min(max(to, first.advanced(by: 1)), now.advanced(by: 1)).advanced(by: -1)
        let end = finest(at: last).start(of: last).advanced(by: finest(at: last).milliseconds)
        self.range = finest(at: first).start(of: first)..<end
        self.cut(self.range, into: [.day, .hour, .minute])
    }

    private mutating func cut(_ range: Range<Timestamp>, into lengths: ArraySlice<UsageResolution>)
    {
        guard !range.isEmpty, let length = lengths.first else { return }
        let start = length.start(of: range.lowerBound.advanced(by: length.milliseconds - 1))
        let end = length.start(of: range.upperBound)
        guard start < end else { return self.cut(range, into: lengths.dropFirst()) }
        self.cut(range.lowerBound..<start, into: lengths.dropFirst())
        self.spans.append((length, start..<end))
        self.cut(end..<range.upperBound, into: lengths.dropFirst())
    }
}
