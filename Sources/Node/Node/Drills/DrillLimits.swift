/// The bounds of what a drill may ask of a node.
enum DrillLimits {
    /// How long a fault may last, preparations included: whoever injected it may be gone.
    static let faultMillisecondsMax: Int64 = 660_000
    /// By how much the synchronization of a file may be delayed.
    static let diskDelayMillisecondsMax: UInt32 = 10_000
    /// By how much a round trip may be delayed.
    static let linkDelayMillisecondsMax: UInt32 = 1_000
    /// How many of a link's packets may be lost.
    static let lossPercentMax: UInt32 = 30
    /// Which part of the oldest file of the log is damaged: behind its header, within its first entries.
    static let damageOffset: Int64 = 1_024
    static let damageBytes = 64
}
