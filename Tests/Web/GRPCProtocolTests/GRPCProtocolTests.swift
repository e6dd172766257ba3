import BanderaClientProtocol
import BanderaWire
import CBanderaZlib
import GRPCProtocol
import Testing

@Suite struct GRPCMessageReaderTests {
    @Test(arguments: [1, 2, 5, 7, 1_000])
    func messagesDoNotDependOnHowTheirBytesArrive(piece: Int) throws {
        let contents: [[UInt8]] = [[1, 2, 3], [], Array(repeating: 9, count: 300), [4]]
        let bytes = contents.flatMap { framed($0) }
        var reader = GRPCMessageReader(bytesMax: 300)
        var found: [[UInt8]] = []
        for start in stride(from: 0, to: bytes.count, by: piece) {
            reader.append(Array(bytes[start...].prefix(piece)))
            while let message = try reader.next() { found.append(message.bytes) }
        }
        try reader.checkEnd()
        #expect(found == contents)
    }

    @Test func aMessageThatIsTooLargeIsRefusedByItsPrefix() {
        #expect(failure(of: [0, 0, 0, 0, 65]) == .resourceExhausted)
        #expect(failure(of: [0, 255, 255, 255, 255]) == .resourceExhausted)
    }

    @Test func brokenFramingIsAnInternalError() {
        #expect(failure(of: [2, 0, 0, 0, 0]) == .internal)
        for count in 1..<8 {
            #expect(failure(of: Array(framed([1, 2, 3]).prefix(count))) == .internal)
        }
    }

    @Test(arguments: [0, 1, 32 << 10, 100_000])
    func gzipIsInflatedUpToTheLimit(count: Int) throws {
        let content = (0..<count).map { UInt8($0 % 7) }
        var reader = GRPCMessageReader(bytesMax: 100_000)
        reader.append(framed(gzip(content), isCompressed: true))
        #expect(try reader.next()?.content(encoding: "gzip") == content)
    }

    @Test func wrongCompressionHasItsOwnStatus() {
        let good = gzip([1, 2, 3])
        func code(_ bytes: [UInt8], _ encoding: String? = "gzip") -> StatusCode? {
            failure(of: framed(bytes, isCompressed: true), encoding: encoding)
        }
        #expect(code(good) == nil)
        #expect(code(gzip(Array(repeating: 0, count: 65))) == .resourceExhausted)
        #expect(code(good, nil) == .internal)
        #expect(code(good, "snappy") == .unimplemented)
        for bytes in [[], [1, 2, 3], Array(good.dropLast()), good + [0]] {
            #expect(code(bytes) == .internal)
        }
    }

    private func failure(of bytes: [UInt8], encoding: String? = nil) -> StatusCode? {
        var reader = GRPCMessageReader(bytesMax: 64)
        reader.append(bytes)
        do throws(Status) {
            while let message = try reader.next() { _ = try message.content(encoding: encoding) }
            try reader.checkEnd()
            return nil
        } catch {
            return error.code
        }
    }

    private func framed(_ content: [UInt8], isCompressed: Bool = false) -> [UInt8] {
        let length = [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: content.count >> $0) }
        return [isCompressed ? 1 : 0] + length + content
    }

    private func gzip(_ content: [UInt8]) -> [UInt8] {
        let room = content.count + 64
        var output = [UInt8](repeating: 0, count: room)
        let length = bandera_gzip(content, UInt32(content.count), &output, UInt32(room), 6)
        return Array(output.prefix(Int(length)))
    }
}

@Suite struct GRPCMetadataTests {
    @Test func timeoutsHaveUnitsAndALimit() throws {
        #expect(try GRPCTimeout.nanoseconds("7n") == 7)
        #expect(try GRPCTimeout.nanoseconds("250m") == 250_000_000)
        #expect(try GRPCTimeout.nanoseconds("2M") == 120_000_000_000)
        #expect(try GRPCTimeout.nanoseconds("99999999H") == GRPCTimeout.nanosecondsMax)
    }

    @Test(arguments: ["", "S", "5", "5s", "-5S", "+5S", "1.5S", "123456789n", "５S"])
    func otherTimeoutsAreRefused(text: String) {
        #expect(throws: Status.self) { try GRPCTimeout.nanoseconds(text) }
    }

    @Test func theMessageOfAStatusIsEscaped() {
        let trailers = Status(code: .notFound, message: " año 5%\r\n ").trailers(reason: "X")
        #expect(trailers[0] == ("grpc-status", "5"))
        #expect(trailers[1] == ("grpc-message", "%20a%C3%B1o 5%25%0D%0A%20"))
    }

    @Test func trailersFitTheLimitOfClients() {
        let long = String(repeating: "ñ", count: 5_000)
        let fields = (0..<64).map { MetadataField(key: "k\($0)", value: String(long.prefix(100))) }
        let detail = ErrorDetail(
            reason: ErrorReason(rawValue: "X"),
            retryAfterMilliseconds: 1,
            metadata: fields
        )
        let trailers = Status(code: .aborted, message: long, detail: detail).trailers(reason: "X")
        #expect(trailers.reduce(0) { $0 + $1.name.count + $1.value.count + 32 } < 7_500)
    }

    @Test func reflectionNamesTheServiceOfEveryMethodAndNoneOfPeers() {
        for method in ClientMethod.allCases {
            #expect(Reflection.services.contains(String(method.rawValue.prefix { $0 != "/" })))
        }
        #expect(!Reflection.services.contains { $0.contains("peer") })
    }
}
