package import BanderaClientProtocol
internal import BanderaCrypto
package import BanderaTLS
package import BanderaWire
package import FlagStore
internal import Flags

/// A write with an idempotency key, which gets the first answer if an earlier attempt has made the change.
///
/// The state machine makes one write with each key, and keeps its `Receipt`. So this only has to look for the receipt:
/// before the write is planned, and again when it is refused, because another attempt may have been faster.
package final class KeyedCall: ServiceCall {
    /// The call as its door made it.
    package let outer: any ServiceCall

    package let key: IdempotencyKey
    private let organization: String
    private let answerType: any KeptAnswer.Type
    private let store: () -> FlagStore

    /// Wraps a call; `nil` if it has no key, or changes nothing that a repetition could change again.
    ///
    /// - Parameter store: returns the node's current state.
    package init?(
        _ call: any ServiceCall,
        asking asked: MethodCall,
        by caller: Caller,
        store: @escaping () -> FlagStore
    ) throws(Status) {
        guard let key = call.idempotencyKey, asked.isChange,
            let answerType = asked.request.keptAnswer
        else { return nil }
        guard (1...ServiceLimits.idempotencyKeyBytesMax).contains(key.utf8.count),
            key.utf8.allSatisfy({ (0x20..<0x7F).contains($0) })
        else { throw .invalid(.idempotencyKeyInvalid(ServiceLimits.idempotencyKeyBytesMax)) }
        let method = type(of: asked.request).method.rawValue
        self.outer = call
        self.key = IdempotencyKey(
            name: SHA256.hex(Array("\(key)\n\(caller.actor)".utf8)),
            request: SHA256.hex(
                Array("\(key)\n\(method)\n".utf8) + (call.requestAsSent ?? asked.request.encode())
            )
        )
        self.organization = caller.authority.organization
        self.answerType = answerType
        self.store = store
    }

    /// Ends the call if its write must not be made, and says whether it has.
    ///
    /// The node MUST have applied everything that was acknowledged before the call began: a plan on an older state can
    /// be refused although the first attempt has succeeded.
    package func endIfSettled() -> Bool {
        guard self.store().cluster.format >= FormatLevel.events else {
            let detail = Status.formatTooLow.detail
            self.outer.refuse(
                Status(code: .failedPrecondition, message: .idempotencyNeedsUpgrade, detail: detail)
            )
            return true
        }
        return self.replay()
    }

    private func replay() -> Bool {
        guard let receipt = self.store().receipt(self.key.name, of: self.organization) else {
            return false
        }
        guard receipt.note.hasPrefix(self.key.request) else {
            let detail = ErrorDetail(reason: .idempotencyKeyReused)
            self.outer.refuse(
                Status(code: .invalidArgument, message: .idempotencyKeyReused, detail: detail)
            )
            return true
        }
        let bytes =
            Base64Address.decode(String(receipt.note.dropFirst(self.key.request.count))) ?? []
        do throws(WireError) {
            var packed = self.packer.pack(try self.answerType.replaying(bytes, of: receipt))
            packed.isReplayed = true
            self.outer.isStale = false
            self.outer.answer(packed)
        } catch {
            self.outer.refuse(Status(code: .internal, message: .firstAnswerLost(receipt.result)))
        }
        return true
    }

    package func refuse(_ status: Status) { if !self.replay() { self.outer.refuse(status) } }

    package func answer(_ packed: PackedAnswer) { self.outer.answer(packed) }

    package func answer(evaluation body: [UInt8]) { self.outer.answer(evaluation: body) }

    package var credentials: Credentials { self.outer.credentials }
    package var certificate: PeerCertificate? { self.outer.certificate }
    package var answerBytesMax: Int { self.outer.answerBytesMax }
    package var millisecondsRemaining: Int64 { self.outer.millisecondsRemaining }
    package var isWatching: Bool { self.outer.isWatching }
    package var packer: any AnswerPacker { self.outer.packer }

    package var isStale: Bool {
        get { self.outer.isStale }
        set { self.outer.isStale = newValue }
    }

    package var userState: AnyObject? {
        get { self.outer.userState }
        set { self.outer.userState = newValue }
    }
}

extension MethodRequest {
    fileprivate var keptAnswer: (any KeptAnswer.Type)? { Answer.self as? any KeptAnswer.Type }
}
