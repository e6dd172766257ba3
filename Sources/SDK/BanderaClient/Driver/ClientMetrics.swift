internal import Flags
internal import Metrics

/// What a program's own monitoring learns of a client, through swift-metrics.
package struct ClientMetrics {
    private let connected: Gauge
    private let revision: Gauge
    private let changes: Counter
    private let errors: Counter

    init(_ environment: EnvironmentID) {
        let labels = [("environment", environment.description)]
        self.connected = Gauge(label: "bandera_client_connected", dimensions: labels)
        self.revision = Gauge(label: "bandera_client_revision", dimensions: labels)
        self.changes = Counter(label: "bandera_client_changes_total", dimensions: labels)
        self.errors = Counter(label: "bandera_client_errors_total", dimensions: labels)
    }

    func count(_ event: FlagEvent) {
        switch event {
        case .connected: self.connected.record(1)
        case .disconnected: self.connected.record(0)
        case .replaced, .changed, .valuesChanged: self.changes.increment()
        case .failed: self.errors.increment()
        case .dropped, .ready, .stale: break
        }
    }

    func reached(_ revision: Revision) { self.revision.record(Double(revision.rawValue)) }
}
