/// The limits of sign-ins.
package enum AccountLimits {
    /// New sessions and links of one actor, on one node, in one window.
    package static let signInsPerWindowMax = 400
    package static let signInWindowMilliseconds: Int64 = 10_000
}
