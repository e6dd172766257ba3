/// A version as Semantic Versioning 2.0 writes it, compared by precedence: build metadata is
/// checked and then ignored.
///
/// Keeps the text and where its parts are; numbers are compared as digits, so none is too large.
struct SemanticVersion: Comparable, Sendable {
    /// Where the parts of a version end in its text.
    struct Layout: Sendable {
        fileprivate let majorEnd: Int
        fileprivate let minorEnd: Int
        fileprivate let patchEnd: Int
        /// Where the identifiers before the release end; the patch's end when there are none.
        fileprivate let prereleaseEnd: Int

        fileprivate var major: Range<Int> { 0..<self.majorEnd }
        fileprivate var minor: Range<Int> { self.majorEnd + 1..<self.minorEnd }
        fileprivate var patch: Range<Int> { self.minorEnd + 1..<self.patchEnd }
        fileprivate var isRelease: Bool { self.prereleaseEnd == self.patchEnd }
        fileprivate var prerelease: Range<Int> { self.patchEnd + 1..<self.prereleaseEnd }
    }

    private let text: String
    private let layout: Layout

    /// `nil` for anything but a version.
    init?(_ text: String, bytesMax: Int = FlagsLimits.versionBytesMax) {
        guard let layout = text.withBytes({ Self.layout(of: $0, bytesMax: bytesMax) }) else {
            return nil
        }
        self.text = text
        self.layout = layout
    }

    /// `nil` for anything but a version.
    static func layout(of bytes: Span<UInt8>, bytesMax: Int) -> Layout? {
        guard bytes.count <= bytesMax,
            let major = Self.numberEnd(bytes, 0), Self.has(bytes, major, "."),
            let minor = Self.numberEnd(bytes, major + 1), Self.has(bytes, minor, "."),
            let patch = Self.numberEnd(bytes, minor + 1)
        else { return nil }
        var end = patch
        if Self.has(bytes, end, "-") {
            guard let next = Self.identifiersEnd(bytes, end + 1, numbersAreStrict: true) else {
                return nil
            }
            end = next
        }
        let layout = Layout(majorEnd: major, minorEnd: minor, patchEnd: patch, prereleaseEnd: end)
        if Self.has(bytes, end, "+") {
            guard let next = Self.identifiersEnd(bytes, end + 1, numbersAreStrict: false) else {
                return nil
            }
            end = next
        }
        return end == bytes.count ? layout : nil
    }

    static func == (lhs: SemanticVersion, rhs: SemanticVersion) -> Bool { lhs.order(to: rhs) == 0 }

    static func < (lhs: SemanticVersion, rhs: SemanticVersion) -> Bool { lhs.order(to: rhs) < 0 }

    private func order(to other: SemanticVersion) -> Int {
        other.text.withBytes { self.order(to: other.layout, in: $0) }
    }

    /// Negative when it precedes the version in `bytes`, positive when it succeeds it (SemVer 2.0,
    /// section 11).
    @inline(always) func order(to other: Layout, in bytes: Span<UInt8>) -> Int {
        self.text.withBytes { Self.order(of: self.layout, in: $0, to: other, in: bytes) }
    }

    private static func order(
        of own: Layout,
        in bytes: Span<UInt8>,
        to other: Layout,
        in others: Span<UInt8>
    ) -> Int {
        var order = Self.order(ofNumbers: bytes, own.major, others, other.major)
        if order == 0 { order = Self.order(ofNumbers: bytes, own.minor, others, other.minor) }
        if order == 0 { order = Self.order(ofNumbers: bytes, own.patch, others, other.patch) }
        if order != 0 { return order }
        guard !own.isRelease, !other.isRelease else {
            return own.isRelease == other.isRelease ? 0 : own.isRelease ? 1 : -1
        }
        return Self.order(ofIdentifiers: bytes, own.prerelease, others, other.prerelease)
    }
}

extension SemanticVersion {
    private static func order(
        ofIdentifiers own: borrowing Span<UInt8>,
        _ ownRange: Range<Int>,
        _ others: borrowing Span<UInt8>,
        _ otherRange: Range<Int>
    ) -> Int {
        var ownStart = ownRange.lowerBound
        var otherStart = otherRange.lowerBound
        while ownStart < ownRange.upperBound, otherStart < otherRange.upperBound {
            let ownEnd = Self.identifierEnd(own, ownStart, ownRange.upperBound)
            let otherEnd = Self.identifierEnd(others, otherStart, otherRange.upperBound)
            let order = Self.order(
                ofIdentifier: own,
                ownStart..<ownEnd,
                others,
                otherStart..<otherEnd
            )
            if order != 0 { return order }
            ownStart = ownEnd + 1
            otherStart = otherEnd + 1
        }
        // Of two that agree so far, the one with more identifiers is higher.
        let isLonger = ownStart < ownRange.upperBound
        let otherIsLonger = otherStart < otherRange.upperBound
        return isLonger == otherIsLonger ? 0 : isLonger ? 1 : -1
    }

    private static func order(
        ofIdentifier own: borrowing Span<UInt8>,
        _ ownRange: Range<Int>,
        _ others: borrowing Span<UInt8>,
        _ otherRange: Range<Int>
    ) -> Int {
        let isNumber = Self.isNumber(own, ownRange)
        guard isNumber == Self.isNumber(others, otherRange) else { return isNumber ? -1 : 1 }
        return isNumber
            ? Self.order(ofNumbers: own, ownRange, others, otherRange)
            : Self.order(ofBytes: own, ownRange, others, otherRange)
    }

    /// Numbers have no leading zeros: of two the longer one is higher.
    private static func order(
        ofNumbers own: borrowing Span<UInt8>,
        _ ownRange: Range<Int>,
        _ others: borrowing Span<UInt8>,
        _ otherRange: Range<Int>
    ) -> Int {
        guard ownRange.count == otherRange.count else {
            return ownRange.count < otherRange.count ? -1 : 1
        }
        return Self.order(ofBytes: own, ownRange, others, otherRange)
    }

    private static func order(
        ofBytes own: borrowing Span<UInt8>,
        _ ownRange: Range<Int>,
        _ others: borrowing Span<UInt8>,
        _ otherRange: Range<Int>
    ) -> Int {
        for offset in 0..<min(ownRange.count, otherRange.count) {
            let byte = own[ownRange.lowerBound + offset]
            let other = others[otherRange.lowerBound + offset]
            if byte != other { return byte < other ? -1 : 1 }
        }
        return ownRange.count == otherRange.count ? 0 : ownRange.count < otherRange.count ? -1 : 1
    }

    private static func has(
        _ bytes: borrowing Span<UInt8>,
        _ index: Int,
        _ character: Unicode.Scalar
    ) -> Bool {
        index < bytes.count && bytes[index] == UInt8(ascii: character)
    }

    /// Where the number that begins at `start` ends; `nil` for none, or one with leading zeros.
    private static func numberEnd(_ bytes: borrowing Span<UInt8>, _ start: Int) -> Int? {
        var end = start
        while end < bytes.count, Self.isDigit(bytes[end]) { end += 1 }
        guard end > start, end == start + 1 || bytes[start] != UInt8(ascii: "0") else { return nil }
        return end
    }

    /// Where identifiers separated by dots end; `nil` when one is empty, or a number with leading
    /// zeros where those matter.
    private static func identifiersEnd(
        _ bytes: borrowing Span<UInt8>,
        _ start: Int,
        numbersAreStrict: Bool
    ) -> Int? {
        var start = start
        while true {
            var end = start
            while end < bytes.count, Self.isIdentifier(bytes[end]) { end += 1 }
            guard end > start else { return nil }
            let hasLeadingZero = end > start + 1 && bytes[start] == UInt8(ascii: "0")
            guard !numbersAreStrict || !hasLeadingZero || !Self.isNumber(bytes, start..<end) else {
                return nil
            }
            guard Self.has(bytes, end, ".") else { return end }
            start = end + 1
        }
    }

    private static func identifierEnd(
        _ bytes: borrowing Span<UInt8>,
        _ start: Int,
        _ limit: Int
    ) -> Int {
        var end = start
        while end < limit, bytes[end] != UInt8(ascii: ".") { end += 1 }
        return end
    }

    private static func isNumber(_ bytes: borrowing Span<UInt8>, _ range: Range<Int>) -> Bool {
        for index in range where !Self.isDigit(bytes[index]) { return false }
        return true
    }

    private static func isDigit(_ byte: UInt8) -> Bool { byte &- UInt8(ascii: "0") < 10 }

    private static func isIdentifier(_ byte: UInt8) -> Bool {
        Self.isDigit(byte) || (byte | 0x20) &- UInt8(ascii: "a") < 26 || byte == UInt8(ascii: "-")
    }
}
