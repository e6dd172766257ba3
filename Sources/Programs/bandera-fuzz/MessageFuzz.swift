internal import BanderaClientProtocol
internal import BanderaWire
internal import PeerProtocol

/// The conversions from and to protobuf-c.
enum MessageFuzz {
    /// What is tried with the bytes of a message.
    struct Check: Sendable {
        /// The FNV-1a hash of the message's name, as `proto/generator/samples.py` has it.
        let place: UInt16
        /// Says whether the message was understood.
        let run: @Sendable ([UInt8]) -> Bool

        init(_ message: String, run: @escaping @Sendable ([UInt8]) -> Bool) {
            let hash = message.utf8.reduce(UInt32(0x811C_9DC5)) { hash, byte in
                (hash ^ UInt32(byte)) &* 0x0100_0193
            }
            self.place = UInt16(truncatingIfNeeded: hash)
            self.run = run
        }
    }

    static let wire: [Check] = [
        check(Settings.self), check(Request.self), check(End.self), check(Credit.self),
        check(Cancel.self), check(Goaway.self),
    ]
    static let requests: [Check] =
        ClientMethod.allCases.map { check($0.request) } + [check(WatchAcknowledgement.self)]
    static let responses: [Check] = ClientMethod.allCases.map { checkAnswer(to: $0.request) }
    static let watches: [Check] = [check(WatchEvent.self)]
    static let batches: [Check] = [check(PeerBatch.self)]
    static let commands: [Check] = [check(LogCommand.self)]
    static let directories: [Check] = [check(Directory.self)]

    /// The first two bytes choose the message where there are several; the rest is the message.
    ///
    /// They choose it by its name, so that a new message leaves most inputs with theirs. Says whether it
    /// was understood.
    @discardableResult
    static func run(_ checks: [Check], _ input: [UInt8]) -> Bool {
        guard checks.count > 1 else { return checks[0].run(input) }
        guard input.count >= 2 else { return false }
        let place = UInt16(input[0]) << 8 | UInt16(input[1])
        let nearest = checks.min { $0.place &- place < $1.place &- place }
        return nearest?.run(Array(input.dropFirst(2))) ?? false
    }

    private static func checkAnswer<Request: MethodRequest>(to request: Request.Type) -> Check {
        self.check(Request.Answer.self)
    }

    /// What is understood can be said again, and is then understood as the same.
    private static func check<Message: WireMessage & Equatable>(_ type: Message.Type) -> Check {
        Check("\(type)") { bytes in
            guard let message = try? Message.decode(bytes) else { return false }
            let again: Message
            do throws(WireError) {
                again = try Message.decode(message.encode())
            } catch {
                // The room to unpack goes by the size, and without what nobody knew it is smaller:
                // a flood of empty elements may not fit any more.
                guard error.code == .tooLarge else {
                    preconditionFailure("\(type) does not take what it wrote: \(error), \(message)")
                }
                return true
            }
            // Numbers that are no numbers do not equal themselves.
            guard again == message || message != message else {
                preconditionFailure("\(type) reads \(again), wrote \(message)")
            }
            return true
        }
    }
}
