/// The optimization of a program.
package enum BuildKind: String, Sendable {
    /// Builds quickly, and runs several times slower.
    case development
    /// Only the code of writes, pushes and evaluations is optimized.
    case partlyOptimized = "partly optimized"
    case optimized

    /// The kind of this program; `cluster/lib/swiftc` sets the conditions.
    package static var current: BuildKind {
        #if DEBUG || BANDERA_OPTIMIZE_NONE
        .development
        #elseif BANDERA_OPTIMIZE_HOT
        .partlyOptimized
        #else
        .optimized
        #endif
    }
}
