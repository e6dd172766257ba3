internal import BanderaPlatform

/// Tells threads apart, quickly.
enum ThreadNumber {
    /// A number that threads which run at one time do not share.
    @inline(__always)
    static var current: UInt64 {
        #if canImport(Darwin)
        let descriptor = UInt64(UInt(bitPattern: unsafe pthread_self()))
        #else
        let descriptor = UInt64(pthread_self())
        #endif
        // Descriptors are pages apart.
        return descriptor >> 12
    }
}
