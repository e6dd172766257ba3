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
    struct Answer {
        let revision: UInt64
        let values: Values
    }

    private struct Message: Decodable {
        let revision: UInt64
        let flags: [Evaluation]
    }

    private(set) var output: Answer?
    private var body = Data()

    mutating func read(_ chunk: Data) throws(AppFlagsError) {
        guard self.body.count + chunk.count <= Limits.messageBytesMax else { throw .tooLarge }
        self.body.append(chunk)
    }

    mutating func finish() throws(AppFlagsError) {
        guard let message = try? JSONDecoder().decode(Message.self, from: self.body) else {
            throw .malformed
        }
        self.output = Answer(revision: message.revision, values: try Values(message.flags))
    }
}
