internal import Foundation

/// Parses the body of a response as it arrives, without I/O.
protocol BodyReader: Sendable {
    associatedtype Output: Sendable

    /// The latest complete result, which replaces all earlier ones.
    var output: Output? { get }

    mutating func read(_ chunk: Data) throws(AppFlagsError)
    mutating func finish() throws(AppFlagsError)
}

/// Discards a body.
struct IgnoredBody: BodyReader {
    let output: Never? = nil

    func read(_ chunk: Data) {}
    func finish() {}
}

/// Reads the response to an evaluation of all flags.
struct EvaluationReader: BodyReader {
    private struct Message: Decodable { let flags: [Evaluation] }

    private(set) var output: Values?
    private var body = Data()

    mutating func read(_ chunk: Data) throws(AppFlagsError) {
        guard self.body.count + chunk.count <= Limits.messageBytesMax else { throw .tooLarge }
        self.body.append(chunk)
    }

    mutating func finish() throws(AppFlagsError) {
        guard let message = try? JSONDecoder().decode(Message.self, from: self.body) else {
            throw .malformed
        }
        self.output = try Values(message.flags)
    }
}
