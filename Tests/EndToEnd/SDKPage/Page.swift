import BanderaClient

/// The page of a shop, as the tests of the SDK's page have it.
struct Page<Flags: FlagEvaluating> {
    let flags: Flags
    let user: EvaluationContext

    var showsForecasts: Bool { self.flags.isEnabled(.forecasts, context: self.user) }
}
