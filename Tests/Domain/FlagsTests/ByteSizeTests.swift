import Flags
import Testing

struct ByteSizeTests {
    @Test func sizesAreReadAsPeopleTypeThem() {
        let sizes = [
            "500MB": 500_000_000, "1.5 gb": 1_500_000_000, "2GiB": 2 << 30, "64kB": 64_000,
            "2G": 2_000_000_000, "512Mi": 512 << 20, "0": 0, "7 B": 7,
            "1000TB": BudgetLimits.quotaBytesMax,
        ]
        for (text, bytes) in sizes { #expect(ByteSize(parsing: text)?.bytes == bytes, "\(text)") }
    }

    @Test(arguments: [
        "", "500", "1.5", "MB", "-1MB", "1e9", "1.2.3GB", "5 apples", "1001TB", "nan", "٣MB",
    ])
    func otherTextsAreNoSizes(text: String) { #expect(ByteSize(parsing: text) == nil) }

    @Test func sizesAreShownWithOneDecimal() {
        let texts = [0, 999, 1_000, 1_599_999, 10_000_000_000].map { ByteSize($0).description }
        #expect(texts == ["0 B", "999 B", "1 kB", "1.5 MB", "10 GB"])
    }
}
