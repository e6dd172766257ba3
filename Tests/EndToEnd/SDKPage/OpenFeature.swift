// The shapes of the OpenFeature client for Swift servers, as far as a provider needs them: that package cannot
// be fetched everywhere, and the page's provider must compile against something.
import ServiceLifecycle

package protocol OpenFeatureValue: Sendable {}
extension Bool: OpenFeatureValue {}
extension String: OpenFeatureValue {}
extension Int: OpenFeatureValue {}
extension Double: OpenFeatureValue {}

package enum OpenFeatureFieldValue: Sendable {
    case bool(Bool)
    case string(String)
    case int(Int)
    case double(Double)
    case object(any Codable & Sendable)
}

package struct OpenFeatureEvaluationContext: Sendable {
    package var targetingKey: String?
    package var fields: [String: OpenFeatureFieldValue]

    package init(targetingKey: String?, fields: [String: OpenFeatureFieldValue]) {
        self.targetingKey = targetingKey
        self.fields = fields
    }
}

package struct OpenFeatureProviderMetadata: Sendable {
    package let name: String
    package init(name: String) { self.name = name }
}

package struct OpenFeatureResolutionError: Error {
    package struct Code: RawRepresentable, Sendable, Equatable {
        package let rawValue: String
        package init(rawValue: String) { self.rawValue = rawValue }
    }
    package let code: Code
    package let message: String?
    package init(code: Code, message: String?) {
        self.code = code
        self.message = message
    }
}

package struct OpenFeatureResolutionReason: RawRepresentable, Sendable, Equatable {
    package let rawValue: String
    package init(rawValue: String) { self.rawValue = rawValue }
}

package struct OpenFeatureResolution<Value: OpenFeatureValue>: Sendable {
    package let value: Value
    package let error: OpenFeatureResolutionError?
    package let reason: OpenFeatureResolutionReason?
    package let variant: String?

    package init(
        value: Value,
        error: OpenFeatureResolutionError? = nil,
        reason: OpenFeatureResolutionReason? = nil,
        variant: String? = nil
    ) {
        self.value = value
        self.error = error
        self.reason = reason
        self.variant = variant
    }
}

package protocol OpenFeatureProvider: Service {
    var metadata: OpenFeatureProviderMetadata { get }
    func resolution(
        of flag: String,
        defaultValue: Bool,
        context: OpenFeatureEvaluationContext?
    ) async -> OpenFeatureResolution<Bool>
    func resolution(
        of flag: String,
        defaultValue: String,
        context: OpenFeatureEvaluationContext?
    ) async -> OpenFeatureResolution<String>
    func resolution(
        of flag: String,
        defaultValue: Int,
        context: OpenFeatureEvaluationContext?
    ) async -> OpenFeatureResolution<Int>
    func resolution(
        of flag: String,
        defaultValue: Double,
        context: OpenFeatureEvaluationContext?
    ) async -> OpenFeatureResolution<Double>
}
