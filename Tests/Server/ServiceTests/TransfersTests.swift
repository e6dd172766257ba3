import BanderaClientProtocol
import BanderaWire
import Flags
import Service
import Testing

/// Requests and answers that travel in pieces.
@Suite struct TransfersTests {
    private let transfers = Transfers()
    private static let start = Timestamp(milliseconds: 1_000)

    private static func caller(_ organization: String, _ role: Role = .developer) -> Caller {
        Caller(
            actor: "token/\(organization)/ci",
            authority: Authority(role: role, organization: organization)
        )
    }

    /// The reply to a piece, or the whole request as its data; `nil` if the piece is refused.
    private func take(_ piece: TransferRequest, from caller: Caller) -> TransferResponse? {
        let step = try? self.transfers.take(piece, from: caller, pieceBytes: 2, now: Self.start)
        switch step {
        case .reply(let reply)?: return reply
        case .call(let body)?: return TransferResponse(id: 0, data: body)
        case nil: return nil
        }
    }

    @Test func onlyItsCallerCompletesARequest() throws {
        let own = Self.caller("acme")
        let first = try #require(self.take(TransferRequest(data: [1, 2]), from: own))
        let last = TransferRequest(
            id: first.id,
            method: ClientMethod.apply.rawValue,
            offset: 2,
            data: [3]
        )
        #expect(self.take(last, from: Self.caller("globex")) == nil)
        #expect(self.take(last, from: own)?.data == [1, 2, 3])
        #expect(self.take(last, from: own) == nil)
    }

    @Test func anAnswerIsKeptUntilItIsReadOrAbandoned() {
        let own = Self.caller("acme")
        let first = self.transfers.keep([1, 2, 3, 4, 5], for: own, pieceBytes: 2, now: Self.start)
        #expect(first.size == 5 && first.data == [1, 2])
        #expect(self.take(TransferRequest(id: first.id, offset: 2), from: own)?.data == [3, 4])
        self.transfers.sweep(now: Self.start.advanced(by: 30_000))
        #expect(self.take(TransferRequest(id: first.id, offset: 4), from: own) == nil)
    }

    @Test func oneOrganizationLeavesRoomForOthers() {
        let piece = TransferRequest(data: [1])
        let taken = (0..<300).compactMap { _ in self.take(piece, from: Self.caller("acme")) }
        #expect(taken.count == 256)
        #expect(self.take(piece, from: Self.caller("globex")) != nil)
        #expect(self.take(piece, from: Self.caller("globex", .clientSDK)) == nil)
    }
}
