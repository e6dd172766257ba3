/// A public key that verifies JSON Web Signatures (RFC 7518).
package enum WebKey: Hashable, Sendable {
    /// For RS256, with 2,048 to 8,192 bits.
    case rsa(modulus: [UInt8], exponent: [UInt8])
    /// For ES256.
    case p256(x: [UInt8], y: [UInt8])

    /// Whether the private key has signed `message`.
    package func verifies(_ signature: [UInt8], of message: [UInt8]) -> Bool {
        guard let key = self.der.map(EncodedPublicKey.init) else { return false }
        guard case .p256 = self else { return key.verifies(signature, of: message) }
        return signature.count == 64
            && key.verifies(DER.integers(signature[..<32], signature[32...]), of: message)
    }

    /// The key as a SubjectPublicKeyInfo; `nil` if a size is wrong.
    package var der: [UInt8]? {
        switch self {
        case .rsa(let modulus, let exponent):
            guard (256...1_024).contains(modulus.drop { $0 == 0 }.count), exponent.count <= 8
            else { return nil }
            return DER.publicKey(DER.rsa, DER.integers(modulus[...], exponent[...]))
        case .p256(let x, let y):
            guard x.count == 32, y.count == 32 else { return nil }
            return DER.publicKey(DER.p256, [4] + x + y)
        }
    }
}

/// Writes ASN.1 elements of less than 64 KiB.
private enum DER {
    /// `rsaEncryption`, without parameters.
    static let rsa: [UInt8] = [6, 9, 42, 134, 72, 134, 247, 13, 1, 1, 1, 5, 0]
    /// `id-ecPublicKey` and `prime256v1`.
    static let p256: [UInt8] = [
        6, 7, 42, 134, 72, 206, 61, 2, 1, 6, 8, 42, 134, 72, 206, 61, 3, 1, 7,
    ]

    /// A SubjectPublicKeyInfo.
    static func publicKey(_ algorithm: [UInt8], _ key: [UInt8]) -> [UInt8] {
        self.element(0x30, self.element(0x30, algorithm) + self.element(0x03, [0] + key))
    }

    /// A sequence of unsigned big-endian numbers.
    static func integers(_ numbers: ArraySlice<UInt8>...) -> [UInt8] {
        let elements = numbers.flatMap { number -> [UInt8] in
            let digits = Array(number.drop { $0 == 0 })
            let needsSign = (digits.first ?? 0x80) >= 0x80
            return self.element(0x02, needsSign ? [0] + digits : digits)
        }
        return self.element(0x30, elements)
    }

    private static func element(_ tag: UInt8, _ contents: [UInt8]) -> [UInt8] {
        let (high, low) = (UInt8(contents.count >> 8), UInt8(contents.count & 0xFF))
        let head: [UInt8] =
            high > 0 ? [tag, 0x82, high, low] : low < 0x80 ? [tag, low] : [tag, 0x81, low]
        return head + contents
    }
}
