package import BanderaClientProtocol
package import BanderaWire
package import Flags
internal import Synchronization

/// The requests and answers that a node keeps while they travel in pieces; any thread may use it.
package final class Transfers: Sendable {
    /// The result of a piece.
    package enum Step {
        case reply(TransferResponse)
        /// The request is complete.
        case call([UInt8])
    }

    private struct Item {
        let caller: Caller
        var bytes: [UInt8] = []
        var isAnswer = false
        var usedAt: Timestamp

        /// The least size bounds the number of items.
        var cost: Int { max(self.bytes.count, ClientProtocolLimits.transferPieceBytes) }
    }

    private let items = Mutex<[UInt64: Item]>([:])

    package init() {}

    /// Takes a piece of a request, or gives at most `pieceBytes` of an answer.
    package func take(
        _ piece: TransferRequest,
        from caller: Caller,
        pieceBytes: Int,
        now: Timestamp
    ) throws(Status) -> Step {
        guard piece.method.isEmpty || ClientMethod(rawValue: piece.method)?.isTransferred == true
        else { throw Status(code: .unimplemented, message: "this method takes no pieces") }
        if piece.id == 0, piece.offset == 0, !piece.method.isEmpty { return .call(piece.data) }
        // The tokens of applications can be public, and must not fill the node's memory.
        guard piece.id != 0 || caller.authority.role.isHuman else {
            throw Status(
                code: .permissionDenied,
                message: .callerRefused(
                    caller.actor,
                    caller.authority.denial(of: .prepare, in: "")
                ),
                detail: ErrorDetail(reason: .permissionDenied)
            )
        }
        return try self.items.withLock { items throws(Status) -> Step in
            guard piece.id == 0 || items[piece.id]?.caller == caller else { throw .transferLost }
            var item = items.removeValue(forKey: piece.id) ?? Item(caller: caller, usedAt: now)
            let id = piece.id == 0 ? UInt64.random(in: 1...UInt64.max) : piece.id
            item.usedAt = now
            if item.isAnswer {
                guard piece.offset <= item.bytes.count else { throw .transferLost }
                let rest = item.bytes[Int(piece.offset)...]
                if rest.count > pieceBytes { items[id] = item }
                let size = UInt64(item.bytes.count)
                let data = Array(rest.prefix(pieceBytes))
                return .reply(TransferResponse(id: id, size: size, data: data))
            }
            guard piece.offset == item.bytes.count else { throw .transferLost }
            item.bytes += piece.data
            guard item.cost <= Self.room(for: caller, in: items) else {
                throw .noRoom(forTransferOf: item.cost)
            }
            guard piece.method.isEmpty else { return .call(item.bytes) }
            items[id] = item
            return .reply(TransferResponse(id: id))
        }
    }

    /// Packs answers for which there is room now, or that fit into one piece.
    package func packer(for caller: Caller, pieceBytes: Int) -> any AnswerPacker {
        let room = self.items.withLock { Self.room(for: caller, in: $0) }
        return BoundedPacker(bytesMax: max(room, pieceBytes))
    }

    /// The first piece of an answer; the rest is kept for the caller.
    package func keep(
        _ answer: [UInt8],
        for caller: Caller,
        pieceBytes: Int,
        now: Timestamp
    ) -> TransferResponse {
        let size = UInt64(answer.count)
        guard answer.count > pieceBytes else {
            return TransferResponse(id: 0, size: size, data: answer)
        }
        let id = UInt64.random(in: 1...UInt64.max)
        let item = Item(caller: caller, bytes: answer, isAnswer: true, usedAt: now)
        self.items.withLock { $0[id] = item }
        return TransferResponse(id: id, size: size, data: Array(answer.prefix(pieceBytes)))
    }

    /// Forgets the transfers that their callers have abandoned.
    package func sweep(now: Timestamp) {
        let oldest = now.advanced(by: -ServiceLimits.transferMilliseconds)
        self.items.withLock { items in items = items.filter { $0.value.usedAt > oldest } }
    }

    private static func room(for caller: Caller, in items: [UInt64: Item]) -> Int {
        var own = ServiceLimits.transferBytesPerOrganizationMax
        var all = ServiceLimits.transferBytesInAllMax
        for item in items.values {
            all -= item.cost
            if item.caller.authority.organization == caller.authority.organization {
                own -= item.cost
            }
        }
        return min(own, all, ServiceLimits.transferBytesMax)
    }
}

/// Refuses an answer that is too large, unless its change was made: that one only loses its list.
private struct BoundedPacker: AnswerPacker {
    let bytesMax: Int

    func pack(_ message: some WireMessage) -> PackedAnswer {
        var packed = PackedAnswer(body: message.encode())
        guard packed.body.count > self.bytesMax else { return packed }
        if var result = message as? ChangeResponse, result.id != .zero {
            result.changes = []
            return PackedAnswer(body: result.encode())
        }
        packed.refusal = .noRoom(forTransferOf: packed.body.count)
        return packed
    }
}

extension Status {
    fileprivate static let transferLost = Status(
        code: .unavailable,
        message: "this node no longer has the earlier pieces; send the request again"
    )

    fileprivate static func noRoom(forTransferOf bytes: Int) -> Status {
        let bytesMax = ServiceLimits.transferBytesMax
        guard bytes <= bytesMax else {
            return Status(
                code: .resourceExhausted,
                message: "a request or its answer can have at most \(bytesMax >> 20) MiB; "
                    + "change or list less at once"
            )
        }
        return Status(
            code: .unavailable,
            message: "this node holds too many large requests; try again, or ask another node",
            detail: ErrorDetail(reason: .overloaded, retryAfterMilliseconds: 500)
        )
    }
}
