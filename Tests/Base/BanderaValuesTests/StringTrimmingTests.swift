import BanderaValues
import Testing

struct StringTrimmingTests {
    @Test(arguments: [("", ""), (" \t\r\n", ""), ("a", "a"), ("\u{A0} a  b\r\n", "a  b")])
    func removesWhiteSpaceOnlyAtTheEnds(text: String, expected: String) {
        #expect(text.trimmed == expected)
    }
}
