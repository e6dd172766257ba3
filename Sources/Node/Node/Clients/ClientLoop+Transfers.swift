internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaWire
internal import Doors
internal import Flags
internal import Service

/// Calls that come in pieces, or whose answers leave in pieces.
extension ClientLoop {
    func transfer(
        _ piece: TransferRequest,
        for call: any ServiceCall,
        _ caller: Caller
    ) throws(Status) {
        call.isStale = false
        let transfers = self.services.transfers
        let pieceBytes = min(
            call.answerBytesMax - NodeLimits.transferOverheadBytes,
            NodeLimits.transferPieceBytesMax
        )
        switch try transfers.take(piece, from: caller, pieceBytes: pieceBytes, now: self.now) {
        case .reply(let reply): call.answer(reply)
        case .call(let body):
            let packer = transfers.packer(for: caller, pieceBytes: pieceBytes)
            let inner = TransferredCall(call, packer: packer) { answer in
                transfers.keep(answer, for: caller, pieceBytes: pieceBytes, now: self.now)
            }
            let read = { @Sendable () throws(Status) -> MethodCall in
                try MethodCall(reading: body, of: piece.method)
            }
            let dispatch = { (asked: MethodCall) in
                self.dispatch(inner, method: piece.method) { _ throws(Status) in (asked, []) }
            }
            guard piece.id != 0 else { return dispatch(try read()) }
            // Reading many megabytes here would delay the loop's other calls.
            let context = self.context(of: call, by: caller, in: self)
            self.spawn(for: call) {
                defer { context.leaveLimit() }
                return try await context.compute(
                    for: caller.authority.organization,
                    isPlan: true,
                    read
                )
            } then: { result in
                switch result {
                case .success(let asked): dispatch(asked)
                case .failure(let status): call.fail(status)
                }
            }
        }
    }
}

/// The call that the last piece of a request makes.
private final class TransferredCall: ServiceCall {
    let packer: any AnswerPacker
    private let outer: any ServiceCall
    private let firstPiece: ([UInt8]) -> TransferResponse

    init(
        _ outer: any ServiceCall,
        packer: any AnswerPacker,
        firstPiece: @escaping ([UInt8]) -> TransferResponse
    ) {
        self.outer = outer
        self.packer = packer
        self.firstPiece = firstPiece
    }

    var credentials: Credentials { self.outer.credentials }
    var certificate: PeerCertificate? { self.outer.certificate }
    var answerBytesMax: Int { self.outer.answerBytesMax }
    var millisecondsRemaining: Int64 { self.outer.millisecondsRemaining }
    var isWatching: Bool { self.outer.isWatching }

    var isStale: Bool {
        get { self.outer.isStale }
        set { self.outer.isStale = newValue }
    }

    var userState: AnyObject? {
        get { self.outer.userState }
        set { self.outer.userState = newValue }
    }

    func answer(_ packed: PackedAnswer) {
        if let refusal = packed.refusal { return self.refuse(refusal) }
        self.outer.answer(self.firstPiece(packed.body))
    }

    func answer(evaluation body: [UInt8]) { self.answer(PackedAnswer(body: body)) }

    func refuse(_ status: Status) { self.outer.refuse(status) }
}
