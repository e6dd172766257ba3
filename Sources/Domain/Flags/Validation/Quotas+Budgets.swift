extension Quotas {
    /// The budget of memory: the quota, or the default.
    package var memoryBytes: Int { Self.bytes(self.memory) ?? BudgetLimits.memoryBytesDefault }

    /// The budget of disk space: the quota, or the default.
    package var diskBytes: Int { Self.bytes(self.disk) ?? BudgetLimits.diskBytesDefault }

    private static func bytes(_ text: String) -> Int? {
        guard !text.isEmpty, let bytes = ByteSize(parsing: text)?.bytes, bytes > 0 else {
            return nil
        }
        return bytes
    }

    func validate() throws(FlagsError) {
        for text in [self.memory, self.disk] where !text.isEmpty && ByteSize(parsing: text) == nil {
            throw FlagsError(.invalidText, .invalidSize(TextRules.abridged(text)))
        }
    }
}
