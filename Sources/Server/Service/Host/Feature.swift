package import Flags

/// A part of the product, with its methods, background work and metrics.
///
/// Methods and `run(on:)` start on an event loop. They pass long or blocking work to their host.
package protocol Feature: Sendable {
    /// Registers the methods that it answers.
    func addMethods(to methods: inout MethodTable)
    /// Does its background work until the task is cancelled.
    func run(on host: any FeatureHost) async
    /// Commits what it holds in memory, because the node stops.
    func flush(to host: any FeatureHost) async
    /// Writes its part of `/metrics`.
    func addMetrics(to text: inout PrometheusText, now: Timestamp)
}

extension Feature {
    package func addMethods(to methods: inout MethodTable) {}
    package func run(on host: any FeatureHost) async {}
    package func flush(to host: any FeatureHost) async {}
    package func addMetrics(to text: inout PrometheusText, now: Timestamp) {}
}
