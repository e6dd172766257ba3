internal import NIOCore

extension Moment {
    /// The moment by the machine's monotonic clock.
    ///
    /// Only shells ask.
    package static var now: Moment { Moment(NIODeadline.now()) }

    init(_ deadline: NIODeadline) { self.init(Int64(deadline.uptimeNanoseconds / 1_000_000)) }
}
