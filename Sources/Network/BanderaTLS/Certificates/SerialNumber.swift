internal import BanderaCrypto
internal import BanderaPlatform
internal import CBanderaOpenSSL

/// The serial number of a certificate, of at most 24 bytes.
///
/// Bandera's own authorities put the time of issue into it. The start of a certificate's validity is
/// earlier, so that machines whose clocks are behind accept it, and cannot tell a certificate that was
/// issued before a revocation from the one that replaced it.
package struct SerialNumber: Hashable, Sendable {
    private static let byteCount = 24
    /// The first of the 16 bytes of an own serial number.
    ///
    /// Five bytes with the time in seconds follow, and ten random ones.
    private static let mark: UInt64 = 0x42

    private let high: UInt64
    private let middle: UInt64
    private let low: UInt64

    private init(high: UInt64, middle: UInt64, low: UInt64) {
        self.high = high
        self.middle = middle
        self.low = low
    }

    /// A new number of a certificate that is issued at `seconds` since 1970.
    package static func random(issuedAt seconds: Int64 = Int64(time(nil))) -> SerialNumber {
        let moment = UInt64(clamping: seconds) & 0xFF_FFFF_FFFF
        return SerialNumber(
            high: 0,
            middle: Self.mark << 56 | moment << 16 | UInt64(UInt16.random(in: 0...UInt16.max)),
            low: UInt64.random(in: 0...UInt64.max)
        )
    }

    /// Reads a number as programs print it: hexadecimal, with or without colons; `nil` for others.
    package init?(_ text: String) {
        var words: (UInt64, UInt64, UInt64) = (0, 0, 0)
        var digits = 0
        for character in text.utf8 where character != UInt8(ascii: ":") {
            guard let digit = Character(Unicode.Scalar(character)).hexDigitValue else { return nil }
            guard words.0 >> 60 == 0 else { return nil }
            words.0 = words.0 << 4 | words.1 >> 60
            words.1 = words.1 << 4 | words.2 >> 60
            words.2 = words.2 << 4 | UInt64(digit)
            digits += 1
        }
        guard digits > 0 else { return nil }
        self.init(high: words.0, middle: words.1, low: words.2)
    }

    /// Whether `text` begins like the number of an own authority and ends too early: somebody copied a part.
    package static func isShortened(_ text: String) -> Bool {
        let digits = text.filter { $0 != ":" }
        // The first byte of the time stays zero until the year 2106.
        return digits.hasPrefix("4200") && digits.count < 32
    }

    /// The number of `certificate`.
    static func read(_ certificate: OpaquePointer) throws(TLSError) -> SerialNumber {
        guard let number = ASN1_INTEGER_to_BN(X509_get0_serialNumber(certificate), nil) else {
            throw TLSError(.allocation, "out of memory while reading a serial number; add memory")
        }
        defer { BN_free(number) }
        var bytes = [UInt8](repeating: 0, count: Self.byteCount)
        guard BN_bn2binpad(number, &bytes, CInt(bytes.count)) == CInt(bytes.count) else {
            throw TLSError(
                .identity,
                "the serial number of the certificate has more than \(Self.byteCount) bytes; issue a "
                    + "new certificate with 'bandera certificates issue'"
            )
        }
        func word(_ index: Int) -> UInt64 {
            bytes[index * 8..<index * 8 + 8].reduce(0) { $0 << 8 | UInt64($1) }
        }
        return SerialNumber(high: word(0), middle: word(1), low: word(2))
    }

    /// All bytes, most significant first.
    package var bytes: [UInt8] {
        [self.high, self.middle, self.low].flatMap { word in
            (0..<8).map { UInt8(truncatingIfNeeded: word >> (56 - 8 * $0)) }
        }
    }

    /// When a certificate of this number was issued, in seconds since 1970.
    ///
    /// The start of its validity, unless the number says it.
    func issueTime(within validity: CertificateValidity) -> Int64 {
        let moment = Int64(self.middle >> 16 & 0xFF_FFFF_FFFF)
        let isValidThen =
            (validity.notBeforeSeconds...max(validity.notBeforeSeconds, validity.notAfterSeconds))
            .contains(moment)
        guard self.high == 0, self.middle >> 56 == Self.mark, isValidThen else {
            return validity.notBeforeSeconds
        }
        return moment
    }
}

extension SerialNumber: CustomStringConvertible {
    /// Lower-case hexadecimal, two digits for each byte, without leading zero bytes.
    package var description: String {
        let significant = self.bytes.drop { $0 == 0 }
        return significant.isEmpty ? "00" : significant.hexadecimal
    }
}
