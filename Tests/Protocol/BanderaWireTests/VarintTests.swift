import BanderaWire
import Testing

struct VarintTests {
    @Test func numbersHaveTheBytesOfProtobuf() {
        let samples: [UInt64: [UInt8]] = [
            0: [0], 127: [0x7F], 128: [0x80, 1], 300: [0xAC, 2],
            .max: Array(repeating: 0xFF, count: 9) + [1],
        ]
        for (number, expected) in samples {
            var bytes: ArraySlice<UInt8> = []
            Varint.write(number) { bytes.append($0) }
            #expect(Array(bytes) == expected)
            bytes.append(7)
            let read = Varint.read { bytes.popFirst() }
            #expect(read == number && bytes == [7])
        }
    }

    @Test(arguments: [[], [0x80], Array(repeating: 0x80, count: 10) + [0]] as [[UInt8]])
    func aNumberWithoutAnEndIsRejected(bytes: [UInt8]) {
        var rest = bytes[...]
        let read = Varint.read { rest.popFirst() }
        #expect(read == nil)
    }
}
