extension StringProtocol {
    /// The text without white space at both ends.
    package var trimmed: String {
        var rest = self.drop(while: \.isWhitespace)
        while rest.last?.isWhitespace == true { rest = rest.dropLast() }
        return String(rest)
    }
}
