/// What an evaluation may look up: the other flags and the segments of its environment.
///
/// One evaluation asks one scope, which does not change meanwhile.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public protocol EvaluationScope {
    /// The flag named `key`, archived or not; `nil` when there is none.
    func compiledFlag(_ key: FlagKey) -> CompiledFlag?
    /// The segment named `key`; `nil` when there is none.
    func compiledSegment(_ key: String) -> CompiledSegment?
}
