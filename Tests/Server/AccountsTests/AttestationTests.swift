import Accounts
import PropertyTestKit
import Testing

struct AttestationTests {
    private var writer = AttestationWriter()

    @Test mutating func theCredentialIsFoundInEveryEncoding() throws {
        for _ in 0..<PropertyCases.count(100) {
            let id = self.writer.noise(self.writer.random.pick([1, 16, 255, 256, 1_023]))
            let modulus = [0xC1] + self.writer.noise(self.writer.random.pick([255, 383, 1_023]))
            let isRSA = self.writer.random.isOne(in: 2)
            let key = isRSA ? self.writer.rsa(modulus) : self.writer.p256()
            let object = self.writer.object(id: id, key: key)
            let attestation = try #require(Attestation(object))
            #expect(attestation.credentialID == id)
            let end = isRSA ? modulus + [2, 3, 1, 0, 1] : AttestationWriter.point
            #expect(Array(attestation.publicKey.suffix(end.count)) == end)
        }
    }

    @Test mutating func aTruncatedObjectOrKeyIsRefused() {
        let key = self.writer.p256()
        let object = self.writer.object(key: key)
        for count in object.indices { #expect(Attestation(Array(object.prefix(count))) == nil) }
        for count in key.indices {
            let cut = self.writer.object(key: Array(key.prefix(count)), hasExtensions: false)
            #expect(Attestation(cut) == nil)
        }
    }

    @Test mutating func aDamagedObjectNeverGivesAnotherKey() {
        for _ in 0..<PropertyCases.count(500) {
            var object = self.writer.object(key: self.writer.p256())
            let index = self.writer.random.below(object.count)
            object[index] = self.writer.noise(1)[0]
            guard let attestation = Attestation(object) else { continue }
            #expect(Array(attestation.publicKey.suffix(64)) == AttestationWriter.point)
        }
    }

    @Test mutating func anUnusableCredentialIsRefused() {
        let objects = [
            self.writer.object(key: self.writer.p256(algorithm: -8)),
            self.writer.object(key: self.writer.p256(curve: 8)),
            self.writer.object(key: self.writer.rsa(self.writer.noise(128))),
            self.writer.object(id: [], key: self.writer.p256()),
            self.writer.object(id: self.writer.noise(1_024), key: self.writer.p256()),
        ]
        for object in objects { #expect(Attestation(object) == nil) }
    }

    @Test func hugeLengthsAndDeepNestingAreRefused() {
        for first in UInt8.min...UInt8.max {
            #expect(Attestation([first] + [UInt8](repeating: 0xFF, count: 8)) == nil)
        }
        for container: UInt8 in [0x81, 0xA1, 0xC1] {
            #expect(Attestation([UInt8](repeating: container, count: 100_000)) == nil)
        }
    }
}

/// Writes attestation objects with members in any order, numbers of any width, and unknown members.
private struct AttestationWriter {
    /// The coordinates of the base point of P-256.
    static let point = [
        0x6B17_D1F2_E12C_4247 as UInt64, 0xF8BC_E6E5_63A4_40F2, 0x7703_7D81_2DEB_33A0,
        0xF4A1_3945_D898_C296, 0x4FE3_42E2_FE1A_7F9B, 0x8EE7_EB4A_7C0F_9E16,
        0x2BCE_3357_6B31_5ECE, 0xCBB6_4068_37BF_51F5,
    ].flatMap { AttestationWriter.bigEndian($0, width: 8) }

    var random = SeededGenerator(seed: PropertyCases.seed("attestations"))

    mutating func noise(_ count: Int) -> [UInt8] {
        (0..<count).map { _ in UInt8(truncatingIfNeeded: self.random.next()) }
    }

    mutating func p256(algorithm: Int = -7, curve: Int = 1) -> [UInt8] {
        self.map([
            (self.integer(1), self.integer(2)), (self.integer(3), self.integer(algorithm)),
            (self.integer(-1), self.integer(curve)),
            (self.integer(-2), self.bytes(Array(Self.point[..<32]))),
            (self.integer(-3), self.bytes(Array(Self.point[32...]))),
        ])
    }

    mutating func rsa(_ modulus: [UInt8]) -> [UInt8] {
        self.map([
            (self.integer(1), self.integer(3)), (self.integer(3), self.integer(-257)),
            (self.integer(-1), self.bytes(modulus)), (self.integer(-2), self.bytes([1, 0, 1])),
        ])
    }

    mutating func object(id: [UInt8] = [1], key: [UInt8], hasExtensions: Bool = true) -> [UInt8] {
        let parts: [[UInt8]] = [
            self.noise(32), [hasExtensions ? 0xC5 : 0x45], self.noise(20),
            Self.bigEndian(UInt64(id.count), width: 2), id, key,
            hasExtensions ? self.map([(self.text("credProtect"), self.integer(2))]) : [],
        ]
        return self.map([
            (self.text("fmt"), self.text("packed")), (self.text("attStmt"), self.item(depth: 3)),
            (self.text("authData"), self.bytes(Array(parts.joined()))),
        ])
    }

    private mutating func item(depth: Int) -> [UInt8] {
        switch self.random.below(depth == 0 ? 3 : 6) {
        case 0: [self.random.pick([0x1B, 0x3B, 0xFB])] + self.noise(8)
        case 1: self.bytes(self.noise(self.random.below(40)))
        case 2: [0xF5]
        case 3: self.head(4, 2) + self.item(depth: depth - 1) + self.item(depth: depth - 1)
        case 4: self.head(6, 24) + self.item(depth: depth - 1)
        default: self.map([(self.text("authData"), self.item(depth: depth - 1))])
        }
    }

    private mutating func map(_ members: [([UInt8], [UInt8])]) -> [UInt8] {
        self.head(5, members.count) + members.shuffled(using: &self.random).flatMap { $0.0 + $0.1 }
    }

    private mutating func integer(_ value: Int) -> [UInt8] {
        value < 0 ? self.head(1, -1 - value) : self.head(0, value)
    }

    private mutating func bytes(_ bytes: [UInt8]) -> [UInt8] { self.head(2, bytes.count) + bytes }

    private mutating func text(_ text: String) -> [UInt8] {
        self.head(3, text.utf8.count) + Array(text.utf8)
    }

    private mutating func head(_ type: UInt8, _ argument: Int) -> [UInt8] {
        if argument < 24, self.random.isOne(in: 2) { return [type << 5 | UInt8(argument)] }
        let power: UInt8 = self.random.pick(argument < 256 ? [0, 1, 2, 3] : [1, 2, 3])
        let first = type << 5 | (24 + power)
        return [first] + Self.bigEndian(UInt64(argument), width: 1 << power)
    }

    private static func bigEndian(_ value: UInt64, width: Int) -> [UInt8] {
        (0..<width).reversed().map { UInt8(truncatingIfNeeded: value >> ($0 * 8)) }
    }
}
