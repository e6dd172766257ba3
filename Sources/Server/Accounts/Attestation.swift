internal import BanderaCrypto

/// The new credential in an attestation object (Web Authentication level 2, section 6.5).
///
/// The attestation statement is not checked.
package struct Attestation: Hashable, Sendable {
    package let authenticatorData: [UInt8]
    package let credentialID: [UInt8]
    /// A DER SubjectPublicKeyInfo.
    package let publicKey: [UInt8]

    /// `nil` if the object is malformed, or has no key for ES256 or RS256.
    package init?(_ object: [UInt8]) {
        var input = object[...]
        let (hasCredential, idStart): (UInt8, Int) = (0x40, 55)
        guard case .map(let members)? = CBOR.read(from: &input), input.isEmpty,
            case .bytes(let data)? = members[.text(Array("authData".utf8))],
            data.count > idStart, data[32] & hasCredential != 0
        else { return nil }
        let length = Int(data[idStart - 2]) << 8 | Int(data[idStart - 1])
        // Extensions may follow the key.
        var rest = data.dropFirst(idStart + length)
        guard (1...1_023).contains(length), case .map(let parameters)? = CBOR.read(from: &rest),
            let key = Self.key(parameters)?.der, EncodedPublicKey(key).isSupported
        else { return nil }
        self.authenticatorData = data
        self.credentialID = Array(data[idStart..<idStart + length])
        self.publicKey = key
    }

    /// Reads a COSE key (RFC 9053 and RFC 8230).
    private static func key(_ parameters: [CBOR: CBOR]) -> WebKey? {
        func value(_ label: Int) -> CBOR { parameters[.integer(label)] ?? .other }
        // The key type, the algorithm, and the three parameters whose meaning depends on the type.
        switch (value(1), value(3), value(-1), value(-2), value(-3)) {
        case (.integer(2), .integer(-7), .integer(1), .bytes(let x), .bytes(let y)):
            return .p256(x: x, y: y)
        case (.integer(3), .integer(-257), .bytes(let modulus), .bytes(let exponent), _):
            return .rsa(modulus: modulus, exponent: exponent)
        default: return nil
        }
    }
}
