import CBanderaZlib
import Gateway
import NIOCore
import PropertyTestKit
import Testing

@Suite struct GzipStreamTests {
    @Test func zlibReadsEachSegmentAtOnceAndAcceptsTheEnd() {
        var random = SeededGenerator(seed: 36)
        let noise = (0..<70_000).map { _ in UInt8(random.below(256)) }
        let repeated = Array(String(repeating: "data: {}\n\n", count: 20_000).utf8)
        let texts = [Array("a".utf8), repeated, [], noise, Array(repeated[..<2_047]), repeated]
        var stream = GzipStream()
        var sent = Array(buffer: GzipStream.header)
        var expected: [UInt8] = []
        for text in texts {
            sent += Array(buffer: stream.append(ByteBuffer(bytes: GzipStream.segment(of: text))))
            expected += text
            #expect(Self.inflate(sent) == (Z_OK, expected))
        }
        #expect(Self.inflate(sent + Array(buffer: stream.trailer)) == (Z_STREAM_END, expected))
        #expect(sent.count < noise.count + 8_000)
    }

    private static func inflate(_ bytes: [UInt8]) -> (status: Int32, text: [UInt8]) {
        var stream = z_stream()
        inflateInit2_(&stream, MAX_WBITS + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
        defer { inflateEnd(&stream) }
        var status = Z_OK
        let text = bytes.withUnsafeBufferPointer { input in
            [UInt8](unsafeUninitializedCapacity: 1 << 20) { output, count in
                (stream.next_in, stream.avail_in) = (input.baseAddress, uInt(input.count))
                (stream.next_out, stream.avail_out) = (output.baseAddress, uInt(output.count))
                status = CBanderaZlib.inflate(&stream, Z_NO_FLUSH)
                count = Int(stream.total_out)
            }
        }
        return (status, text)
    }
}
