/// The source of the flags and segments that an evaluation refers to.
///
/// An evaluation uses a single scope, which must not change during the evaluation.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public protocol EvaluationScope {
    /// The flag named `key`, archived or not; `nil` when there is none.
    func compiledFlag(_ key: FlagKey) -> CompiledFlag?
    /// The segment named `key`; `nil` when there is none.
    func compiledSegment(_ key: String) -> CompiledSegment?
}
