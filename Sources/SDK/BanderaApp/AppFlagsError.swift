public import Foundation

/// An invalid configuration, or a failed request to a node.
public struct AppFlagsError: LocalizedError, Hashable, CustomStringConvertible {
    /// The cause, in English.
    public let description: String
    /// The status of the node's response, if it sent one.
    public let httpStatus: Int?
    /// Whether the token or the context is invalid, so that a retry is unlikely to help.
    public let isRejection: Bool

    static let silent = Self("the node does not answer")
    static let closed = Self("the node closed the connection")
    static let cancelled = Self("the request was cancelled")
    static let behind = Self("the node is behind")
    static let malformed = Self("the node sent invalid values")
    static let tooLarge = Self("the node sent more than the client can hold")
    static let deepContext = Self("the context is nested too deeply", isRejection: true)

    init(_ description: String, httpStatus: Int? = nil, isRejection: Bool = false) {
        self.description = description
        self.httpStatus = httpStatus
        self.isRejection = isRejection
    }

    init(httpStatus: Int, body: Data) {
        struct Problem: Decodable { let detail: String }
        self.init(
            (try? JSONDecoder().decode(Problem.self, from: body))?.detail ?? "HTTP \(httpStatus)",
            httpStatus: httpStatus,
            isRejection: (400...404).contains(httpStatus) || httpStatus == 413
        )
    }

    /// The same as `description`.
    public var errorDescription: String? { self.description }
}
