import BanderaChecksum
import BanderaValues
import SizeTestKit
import Testing

@testable import Backups

@Suite struct BackupFileTests {
    private final class Memory: BackupOutput {
        var pieces: [[UInt8]] = []

        func write(_ bytes: [UInt8]) { self.pieces.append(bytes) }
        func commit() {}
        func discard() {}
    }

    private static let chunk = BackupWriter.chunkBytes
    private static let passphrases = [nil, "contraseña de dieciséis"]

    /// The header and the chunks.
    private func write(
        _ data: [UInt8],
        _ passphrase: String?,
        checksum: UInt64? = nil
    ) throws -> [[UInt8]] {
        let header = BackupHeader(
            cluster: "acme",
            revision: Revision(1 << 50),
            createdAt: Timestamp(milliseconds: 1),
            version: "1.0.0",
            bytes: UInt64(data.count)
        )
        let memory = Memory()
        var writer = try BackupWriter(header, passphrase: passphrase, to: memory)
        for start in stride(from: 0, to: data.count, by: 700_001) {
            try writer.append(Array(data[start...].prefix(700_001)))
        }
        try writer.finish(checksum: checksum ?? XXH64.hash(data.span))
        #expect(try BackupReader(bytes: memory.pieces[0]).header == writer.header)
        return memory.pieces
    }

    private func read(_ pieces: [[UInt8]], _ passphrase: String?) throws -> [UInt8] {
        var data: [UInt8] = []
        try BackupReader(bytes: pieces.reduce([], +)).read(passphrase: passphrase) { data += $0 }
        return data
    }

    @Test(arguments: TestSize.sample([1, chunk - 1, chunk, chunk + 1], step: 3), passphrases)
    func dataComesBack(count: Int, passphrase: String?) throws {
        let data = Array(String(repeating: "bandera", count: count / 7 + 1).utf8.prefix(count))
        let isEqual = try self.read(self.write(data, passphrase), passphrase) == data
        #expect(isEqual)
    }

    @Test func everyChangedByteAndEveryTruncationIsFound() throws {
        let file = try self.write([1, 2, 3], nil).reduce([], +)
        for index in file.indices {
            var changed = file
            changed[index] ^= 1 << (index % 8)
            #expect(throws: BackupError.self) { try self.read([changed], nil) }
            #expect(throws: BackupError.self) { try self.read([Array(file[..<index])], nil) }
        }
    }

    @Test(.fullSize, arguments: passphrases)
    func chunksCannotBeDroppedMovedOrMixed(passphrase: String?) throws {
        let data = [UInt8](repeating: 7, count: 2 * Self.chunk)
        let pieces = try self.write(data, passphrase) + self.write(data, passphrase)
        for order in [[0, 1], [0, 2, 1], [0, 1, 5], [0, 1, 2, 2]] {
            #expect(throws: BackupError.self) {
                try self.read(order.map { pieces[$0] }, passphrase)
            }
        }
    }

    @Test func aCopyWithAnotherChecksumIsRejected() {
        #expect(throws: BackupError.self) { try self.write([1], nil, checksum: 0) }
    }
}
