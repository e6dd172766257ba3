internal import BanderaCrypto
internal import BanderaValues

/// A JSON object from a provider; members of an unexpected type count as absent.
struct ProviderDocument: Sendable {
    private let value: Value

    init(_ bytes: [UInt8]) { self.init(value: (try? JSONReader.value(bytes)) ?? .null) }
    init(value: Value) { self.value = value }

    subscript(name: String) -> Value {
        guard case .object(let fields) = self.value else { return .null }
        return fields.first { $0.name == name }?.value ?? .null
    }

    func text(_ name: String) -> String? {
        if case .string(let text) = self[name] { text } else { nil }
    }

    /// The elements of an array; a single value counts as an array of one.
    func list(_ name: String) -> [Value] {
        switch self[name] {
        case .array(let values): values
        case .null: []
        case let value: [value]
        }
    }

    /// A time in seconds since 1970.
    func moment(_ name: String) -> Timestamp? {
        guard case .number(let seconds) = self[name] else { return nil }
        return Int64(exactly: (seconds * 1_000).rounded()).map { Timestamp(milliseconds: $0) }
    }

    /// This JSON Web Key, if it can verify signatures of `algorithm`.
    func key(for algorithm: String) -> WebKey? {
        guard self.text("use") ?? "sig" == "sig", self.text("alg") ?? algorithm == algorithm
        else { return nil }
        switch (algorithm, self.text("kty"), self.text("crv")) {
        case ("RS256", "RSA", _): return .rsa(modulus: self.bytes("n"), exponent: self.bytes("e"))
        case ("ES256", "EC", "P-256"): return .p256(x: self.bytes("x"), y: self.bytes("y"))
        default: return nil
        }
    }

    private func bytes(_ name: String) -> [UInt8] {
        self.text(name).flatMap(Base64Address.decode) ?? []
    }
}
