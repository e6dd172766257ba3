extension SubscriberIdentity {
    /// An ID from a random number.
    package static func id(_ number: UInt64) -> String { String(number | 1 << 63, radix: 16) }
}
