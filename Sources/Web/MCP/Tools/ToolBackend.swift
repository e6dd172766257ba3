package import BanderaClientProtocol
internal import Flags

/// Connects tools to the cluster, which checks the caller's permissions on every call.
package protocol ToolBackend: Sendable {
    /// Makes a call that changes nothing, or a change set, at most once.
    func call<Request: MethodRequest>(
        _ request: Request
    ) async throws(ToolFailure) -> Request.Answer
    /// Commits a change, at most once.
    func write(_ request: WriteRequest) async throws(ToolFailure) -> WriteResponse
    /// How many answers so far came from a node that is cut off from the cluster or behind it.
    var staleAnswerCount: Int { get }
}

extension ToolBackend {
    /// For backends that refuse calls instead.
    package var staleAnswerCount: Int { 0 }

    /// The caller's current permissions; fails for an application.
    func authority() async throws(ToolFailure) -> Authority {
        let authority = try await self.call(WhoAmIRequest()).authority
        guard authority.role.isHuman else { throw .applicationToken }
        return authority
    }
}

/// Why a tool failed.
///
/// The model receives it as a result, so that it can correct its call.
package struct ToolFailure: Error {
    /// What failed, and what to do next.
    package let message: String
    let isConflict: Bool

    /// Creates a failure; a conflict is a change that the current state does not allow.
    package init(_ message: String, isConflict: Bool = false) {
        self.message = message
        self.isConflict = isConflict
    }

    /// The caller has the role of an SDK.
    package static let applicationToken = ToolFailure(
        "assistants cannot use the credentials of an SDK: use a token with the role viewer or higher"
    )

    /// Runs a parser, and reports its error as a failure.
    static func parsing<Parsed>(
        _ parse: () throws(FlagsError) -> Parsed
    ) throws(ToolFailure) -> Parsed {
        do {
            return try parse()
        } catch {
            throw ToolFailure(error.message)
        }
    }
}
