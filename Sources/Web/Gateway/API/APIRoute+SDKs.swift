internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service

/// The operations of `Clients/Specification.md`.
extension APIRoute {
    static let acknowledge = APIRoute(
        .post,
        [.word("environments"), .pair("environment"), .word("acknowledgements")],
        body: .members,
        names: ["environment", "stream", "revision", "delay_ms"]
    ) { reader throws(FlagsError) in
        let delay: UInt64 = try reader.whole("delay_ms", default: 0)
        let acknowledgement = StreamAcknowledgement(
            stream: try reader.text("stream"),
            progress: WatchAcknowledgement(
                revision: Revision(try reader.whole("revision")),
                delayMilliseconds: UInt32(clamping: delay)
            )
        )
        return APICall(
            kind: .acknowledge(acknowledgement, try reader.environment("environment")),
            packer: MessagePacker()
        )
    }

    /// The intake parses the body, because that can take longer than other calls should wait.
    static let report = APIRoute(
        .post,
        [.word("environments"), .pair("environment"), .word("reports")],
        body: .none,
        names: ["environment"]
    ) { reader throws(FlagsError) in
        let report = UsageReport(
            environment: try reader.environment("environment"),
            start: Timestamp(milliseconds: 0)
        )
        return APICall(kind: .report(report), packer: DocumentPacker(report))
    }
}

extension WebRequest {
    /// The evaluation level that the client names; 0 if it names none.
    func level() throws(Status) -> UInt32 {
        guard let text = self.header("bandera-level") else { return 0 }
        guard let level = UInt32(text), level > 0 else {
            throw Status(
                code: .invalidArgument,
                message: "the header Bandera-Level must be a whole number from 1",
                detail: ErrorDetail(reason: .invalid)
            )
        }
        return level
    }

    /// The name and version of the client's SDK; empty unless it is one short word of printable ASCII.
    var sdk: String {
        guard let name = self.header("bandera-sdk"),
            name.utf8.count <= GatewayLimits.sdkNameBytesMax,
            name.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F })
        else { return "" }
        return name
    }
}
