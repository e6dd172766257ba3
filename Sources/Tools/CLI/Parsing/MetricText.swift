internal import ArgumentParser
internal import Experiments
internal import Flags

/// Reads metrics and their values from options.
enum MetricText {
    static var goalHelp: ArgumentHelp {
        ArgumentHelp(
            "The metric that decides: conversion, error_rate, latency, feedback, or your own events "
                + "in share(x), count(x), sum(x), mean(x), rate(x/y) or p95(x). Add 'lower' if lower "
                + "is better, cap=500 or cap=p99 to limit outliers, and covariate=x for CUPED. "
                + "@name is a saved metric.",
            valueName: "metric"
        )
    }

    static func goal(_ text: String) throws(CommandFailure) -> FlagMetric {
        try self.reading("--goal") { () throws(FlagsError) in try FlagMetric(text: text) }
    }

    static func value(
        _ text: String,
        of metric: FlagMetric,
        from option: String
    ) throws(CommandFailure) -> Double {
        try self.reading(option) { () throws(FlagsError) in
            try MetricAmount(text: text).value(of: metric)
        }
    }

    /// Reads `5%` or `0.05`.
    static func fraction(_ text: String?, from option: String) throws(CommandFailure) -> Double? {
        guard let text else { return nil }
        guard let amount = try? MetricAmount(text: text), [.percent, .plain].contains(amount.unit),
            (0...1).contains(amount.number)
        else {
            throw .usage(
                Texts.invalidChoice(text, option: option, ["a probability such as 5% or 0.05"])
            )
        }
        return amount.number
    }

    /// Turns the error of `read` into a usage error about `subject`.
    static func reading<Item>(
        _ subject: String,
        _ read: () throws(FlagsError) -> Item
    ) throws(CommandFailure) -> Item {
        do { return try read() } catch {
            throw .usage(Table.printable("invalid \(subject): \(error.message)"))
        }
    }
}
