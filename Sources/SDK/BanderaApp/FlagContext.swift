internal import Foundation

/// The user for whom a node evaluates flags.
public struct FlagContext: Hashable, Sendable {
    let fields: [String: FlagValue]
    let signature: String?

    /// Creates a context, which is anonymous without a targeting key.
    ///
    /// Your server computes `signature`, if the token requires signed contexts.
    public init(
        _ targetingKey: String? = nil,
        company: String? = nil,
        plan: String? = nil,
        role: String? = nil,
        region: String? = nil,
        attributes: [String: FlagValue] = [:],
        signature: String? = nil
    ) {
        let named = [
            "targetingKey": targetingKey, "company": company, "plan": plan, "role": role,
            "region": region,
        ]
        self.fields = attributes.merging(named.compactMapValues { $0.map(FlagValue.string) }) { $1 }
        self.signature = signature
    }

    /// The owner of values: the targeting key and the company, or all fields of an anonymous user.
    ///
    /// Nodes compare bytes, while `String` equates two spellings of "é".
    var user: Data {
        let name = self.fields["targetingKey"] ?? .null
        let isAnonymous = name == "" || name == .null
        let fields = self.fields.filter { key, _ in
            isAnonymous || key == "targetingKey" || key == "company"
        }
        return FlagValue.object(fields).json ?? Data()
    }

    /// The body of a request for this user; `nil` if the context is nested too deeply.
    func body(with members: [String: FlagValue] = [:]) -> Data? {
        var members = members
        members["context"] = .object(self.fields)
        members["signature"] = self.signature.map(FlagValue.string)
        return FlagValue.object(members).json
    }
}
