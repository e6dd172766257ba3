extension AppFlags {
    /// Returns whether a Boolean flag is on, or false if the flag is not available.
    public func isEnabled(_ key: String) -> Bool { self.value(key, default: false) }

    /// Returns a flag's value, or the default if the flag is missing or has another type.
    public func value<Value: Decodable>(_ key: String, default fallback: Value) -> Value {
        self.countEvaluation(of: key)
        // Reading `status` would update the caller's view at each reconnection.
        return self.values.resolve(key, default: fallback, isStale: false).value
    }

    /// Returns a flag's value with its variant, reason and error code.
    public func details<Value: Decodable>(
        _ key: String,
        default fallback: Value
    ) -> FlagDetails<Value> {
        self.countEvaluation(of: key)
        return self.values.resolve(key, default: fallback, isStale: self.status != .ready)
    }

    /// Reports an event for the user's current variant of a flag.
    ///
    /// - Returns: False if the flag is not loaded, the amount is out of range, the queue is full,
    ///   or the status is `error`.
    @discardableResult
    public func track(
        _ event: FlagEvent,
        flag key: String,
        metadata: [String: FlagValue]? = nil
    ) -> Bool {
        guard let flag = self.values.flags[key], let reported = event.reported else { return false }
        guard let metadata = UsageReport.metadata(metadata) else {
            return self.record { $0.count(reported.counts, for: flag) }
        }
        var event = ["name": .string(reported.name), "flag": .string(key), "metadata": metadata]
        event["variant"] = FlagValue(flag.variant)
        event["value"] = reported.value.map(FlagValue.double)
        return self.record { $0.append(event) }
    }

    /// Reports an event for all experiments that measure the metric.
    ///
    /// - Returns: False if the name is reserved, the value is beyond ±10¹², the queue is full,
    ///   or the status is `error`.
    @discardableResult
    public func trackMetric(
        _ name: String,
        value: Double = 0,
        metadata: [String: FlagValue]? = nil
    ) -> Bool {
        guard !FlagEvent.reservedNames.contains(name), name.utf8.count <= Limits.nameBytesMax,
            abs(value) <= 1e12
        else { return false }
        var event: [String: FlagValue] = ["name": .string(name), "value": .double(value)]
        event["metadata"] = UsageReport.metadata(metadata)
        return self.record { $0.append(event) }
    }

    func countEvaluation(of key: String) {
        guard let flag = self.values.flags[key] else { return }
        self.outbox.record(for: self.context) { $0.count(["evaluations": 1], for: flag) }
    }

    /// A cluster that rejects the token or the context also rejects their reports.
    private func record(_ change: (inout UsageReport) -> Void) -> Bool {
        self.status != .error && self.outbox.record(for: self.context, change)
    }
}
