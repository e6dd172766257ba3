internal import Glibc

extension StringProtocol {
    /// Whether it contains the bytes of a word; many times faster than `contains`.
    package func mentions(_ word: String) -> Bool {
        self.withCString { strstr($0, word) != nil }
    }
}
