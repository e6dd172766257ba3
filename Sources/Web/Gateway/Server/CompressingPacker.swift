internal import BanderaCompression
internal import BanderaWire
internal import NIOPosix
internal import Service

/// Compresses large answers on the thread that packs them.
private struct CompressingPacker: AnswerPacker {
    let base: any AnswerPacker
    let request: WebRequest

    func pack(_ message: some WireMessage) -> PackedAnswer {
        var packed = self.base.pack(message)
        let isOnLoop = MultiThreadedEventLoopGroup.currentEventLoop != nil
        guard packed.body.count >= GatewayLimits.compressedAnswerBytesMin,
            !isOnLoop || packed.body.count <= GatewayLimits.compressedOnLoopBytesMax
        else { return packed }
        if packed.tag.isEmpty { packed.tag = EntityTag.text(of: packed.body) }
        // A client that has the answer gets no body.
        if !self.request.hasTag(packed.tag) {
            guard let body = Gzip.compress(packed.body, level: 1) else { return packed }
            packed.body = body
        }
        packed.isCompressed = true
        return packed
    }
}

extension WebCall {
    /// Has a large answer to a `GET` compressed, if the client accepts gzip; call it once the packer is set.
    ///
    /// Only answers to changes contain secrets, which a compressed length could reveal (BREACH).
    func compressAnswer() {
        guard self.request.verb == "GET" else { return }
        // Some caches read only one such header.
        let others = self.headers.filter { $0.name == "vary" }.map(\.value)
        self.headers.removeAll { $0.name == "vary" }
        self.headers.append(("vary", (others + ["accept-encoding"]).joined(separator: ", ")))
        guard Gzip.isAccepted(by: self.request.header("accept-encoding")) else { return }
        self.packer = CompressingPacker(base: self.packer, request: self.request)
    }
}

extension WebResponse {
    /// Declares the body as gzip; a strong tag would promise the bytes of the plain one.
    mutating func markCompressed() {
        self.headers = self.headers.map { $0.name == "etag" ? ($0.name, "W/" + $0.value) : $0 }
        if self.status != 304 { self.headers.append(("content-encoding", "gzip")) }
    }
}
