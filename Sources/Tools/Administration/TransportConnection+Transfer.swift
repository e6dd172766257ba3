internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import NIOCore

extension TransportConnection {
    /// Makes a call in pieces; a small one takes one round trip, like any other.
    func transfer(
        _ body: [UInt8],
        to method: ClientMethod,
        until deadline: Moment
    ) async throws -> End {
        var end = End(status: .ok)
        var receipt = TransferResponse(id: 0)
        var sent = 0
        func send(_ piece: TransferRequest) async throws -> Bool {
            end = await self.result(
                of: ClientMethod.transfer.rawValue,
                body: piece.encode(),
                timeout: .milliseconds(max(1, deadline - Moment.now))
            )
            if end.status.code == .unimplemented { end = End(status: .nodeLacksChangeSets) }
            guard end.status.code == .ok else { return false }
            guard let answer = try? TransferResponse.decode(end.body) else {
                throw BanderaError(.protocolViolation, "a piece of the answer cannot be read")
            }
            receipt = answer
            return true
        }
        repeat {
            let next = min(body.count, sent + ClientProtocolLimits.transferPieceBytes)
            let piece = TransferRequest(
                id: receipt.id,
                method: next == body.count ? method.rawValue : "",
                offset: UInt64(sent),
                data: Array(body[sent..<next])
            )
            guard try await send(piece) else { return end }
            sent = next
        } while sent < body.count
        var whole = End(status: .ok, body: receipt.data, isStale: end.isStale)
        while whole.body.count < receipt.size, !receipt.data.isEmpty {
            let piece = TransferRequest(id: receipt.id, offset: UInt64(whole.body.count))
            guard try await send(piece) else { return end }
            whole.body += receipt.data
        }
        return whole
    }
}

extension Status {
    fileprivate static let nodeLacksChangeSets = Status(
        code: .unimplemented,
        message: "this node runs an earlier release without change sets; upgrade all nodes first"
    )
}
