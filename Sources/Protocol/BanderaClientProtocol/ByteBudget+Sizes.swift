package import Flags

extension ByteBudget {
    package var used: ByteSize { ByteSize(self.usedBytes) }

    package var budget: ByteSize { ByteSize(self.budgetBytes) }

    /// Such as `1.5 MB / 1 GB`.
    package var text: String { "\(self.used) / \(self.budget)" }
}
