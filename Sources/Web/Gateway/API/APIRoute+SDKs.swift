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
        names: ["environment", "stream", "revision", "delay_ms", "wanted", "leaving"]
    ) { reader throws(FlagsError) in
        let delay: UInt64 = try reader.whole("delay_ms", default: 0)
        let stream = SDKStreams.parts(of: try reader.text("stream"))
        let acknowledgement = StreamAcknowledgement(
            environment: try reader.environment("environment"),
            server: stream?.server ?? 0,
            stream: stream?.number ?? 0,
            owner: 0,
            progress: WatchAcknowledgement(
                revision: Revision(try reader.whole("revision")),
                delayMilliseconds: UInt32(clamping: delay),
                wanted: Revision(try reader.whole("wanted", default: 0)),
                isLeaving: try reader.bool("leaving", default: false)
            )
        )
        return APICall(
            kind: .acknowledge(acknowledgement),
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

    /// The client as its headers name it.
    func subscriber(at address: String) -> SubscriberIdentity {
        func text(_ name: String) -> String? {
            self.header(name).map { WebAddress.decode($0[...], plusIsSpace: false) ?? $0 }
        }
        return SubscriberIdentity(
            id: self.header("bandera-subscriber") ?? "",
            application: text("bandera-application") ?? "",
            host: text("bandera-host") ?? address,
            sdk: self.sdk,
            region: text("bandera-region") ?? ""
        )
    }

    /// The name and version of the client's SDK; empty unless it is one short word of printable ASCII.
    private var sdk: String {
        guard let name = self.header("bandera-sdk"),
            name.utf8.count <= GatewayLimits.sdkNameBytesMax,
            name.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F })
        else { return "" }
        return name
    }
}
