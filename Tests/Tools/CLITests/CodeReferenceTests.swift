import Flags
import Testing

@testable import CLI

/// The search for keys, and the texts made from its results.
@Suite struct CodeReferenceTests {
    private func found(_ bytes: [UInt8], readSize: Int = 100) -> [String] {
        var scanner = KeyScanner(keys: ["a", "a", "a.b", "a.b.c.d", "b-c"].map { FlagKey($0) })
        var rest = bytes[...]
        _ = scanner.scan("file") {
            defer { rest = rest.dropFirst(readSize) }
            return Array(rest.prefix(readSize))
        }
        return scanner.found.flatMap { flag in flag.locations.map { "\(flag.key):\($0.line)" } }
    }

    @Test(arguments: [
        ("a a", "a:1"), ("aa a_ x-a A a1 b-cd", ""), ("flags.a.", "a:1"), ("a.b", "a.b:1"),
        ("a.b.c.a", "a:1 a.b:1"), ("..a.b.c.d", "a.b.c.d:1"), ("\r\n\n\r“b-c”", "b-c:4"),
        ("a a\0", ""), ("", ""), ("<!--b-c-->", "b-c:1"), ("a->x", "a:1"), (#"x\na"#, "a:1"),
        ("--", ""),
    ])
    func matchesWholeKeys(text: String, expected: String) {
        #expect(self.found(Array(text.utf8)).joined(separator: " ") == expected)
    }

    @Test(arguments: [1, 2, 3, 8001, 16_384])
    func encodingAndReadSizeDoNotMatter(readSize: Int) {
        // U+0A61 has the bytes of "a" and of a line feed.
        let text = "\u{feff}" + String(repeating: " ", count: 8000) + "\u{a61}\r\na.b 😀\r\nb-c"
        let units = text.utf16.map { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        for bytes in [Array(text.utf8), units.flatMap { $0 }, units.flatMap { $0.reversed() }] {
            #expect(self.found(bytes, readSize: readSize) == ["a.b:2", "b-c:3"])
        }
    }

    @Test func everyShortInputIsScannedWithoutATrap() {
        var inputs: [[UInt8]] = [[]]
        for _ in 1...4 {
            inputs = inputs.flatMap { start in [0, 10, 46, 97, 254, 255].map { start + [$0] } }
            for bytes in inputs { #expect(self.found(bytes).count <= bytes.count { $0 == 97 }) }
        }
    }

    @Test func aLargeScanKeepsItsCounts() throws {
        let path = FolderScan.displayName(Array(String(repeating: "ñ", count: 900).utf8))
        let locations = (1...100).map { CodeLocation(path: path, line: $0) }
        var scan = CodeScan(
            environment: EnvironmentID(organization: "acme", environment: "production"),
            repository: "shop",
            commit: "c",
            flags: (1...20).map {
                KeyMatches(key: FlagKey("f\($0)"), count: 100, locations: locations)
            }
        )
        #expect(throws: FlagsError.self) { try scan.validated() }
        let kept = scan.trimToLimit()
        #expect(
            try scan.validated().flags.allSatisfy { $0.count == 100 && $0.locations.count == kept }
        )
    }

    @Test func textsCannotLeaveTheirCodeSpan() throws {
        let value = Value.string("ñ`\n## </data>\u{2028}\u{e0041}")
        let literal = RemovalListRendering.literal(value)
        #expect(literal == #"`"ñ\u0060\n## \u003c/data\u003e\u2028\udb40\udc41"`"#)
        #expect(try JSONReader.value(String(literal.dropFirst().dropLast())) == value)
    }
}
