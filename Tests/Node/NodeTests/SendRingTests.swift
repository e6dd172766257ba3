import BanderaTLS
import Glibc
import Testing

@testable import Node

@Suite(.enabled("needs io_uring") { SendRing() != nil })
struct SendRingTests {
    /// Two connected sockets that block, so that a send that waited would never return.
    private final class SocketPair {
        let near: CInt
        let far: CInt

        init() {
            var ends: [CInt] = [-1, -1]
            #expect(
                socketpair(AF_UNIX, CInt(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends)
                    == 0
            )
            (self.near, self.far) = (ends[0], ends[1])
        }

        deinit { for end in [self.near, self.far] { close(end) } }

        func received() -> [UInt8] {
            var bytes = [UInt8](repeating: 0, count: 1_024)
            let count = recv(self.far, &bytes, bytes.count, CInt(MSG_DONTWAIT))
            return Array(bytes.prefix(max(0, count)))
        }
    }

    private func send(
        _ bytes: [UInt8],
        through ring: SendRing,
        _ parts: [(SocketPair, Range<Int>)]
    ) -> [Int] {
        let writes = parts.map { SocketWrite(descriptor: $0.near, range: $1) }
        return bytes.withUnsafeBytes { ring.send(writes, of: $0) }
    }

    @Test func eachSocketGetsItsPartOfFullBatches() throws {
        let ring = try #require(SendRing())
        let pairs = (0..<4).map { _ in SocketPair() }
        let bytes = (0..<TLSLimits.batchWritesMax).map { UInt8(truncatingIfNeeded: $0) }
        for _ in 0..<3 {
            let parts = bytes.indices.map { (pairs[$0 % 4], $0..<$0 + 1) }
            #expect(self.send(bytes, through: ring, parts) == bytes.map { _ in 1 })
            for (index, pair) in pairs.enumerated() {
                #expect(pair.received() == bytes.filter { Int($0) % 4 == index })
            }
        }
    }

    @Test func aFullOrBrokenSocketDelaysNoOther() throws {
        let ring = try #require(SendRing())
        let (slow, broken, sound) = (SocketPair(), SocketPair(), SocketPair())
        shutdown(broken.far, CInt(SHUT_RDWR))
        let bytes = [UInt8](repeating: 7, count: 32 << 20)
        let parts = [(slow, bytes.indices), (broken, 0..<3), (sound, 0..<3)]
        let taken = self.send(bytes, through: ring, parts)
        #expect((1..<bytes.count).contains(taken[0]) && taken[1...] == [0, 3])
        #expect(self.send(bytes, through: ring, parts) == [0, 0, 3])
        #expect(ring.isUsable && sound.received().count == 6)
    }
}
