internal import Flags
internal import NIOCore
internal import NIOPosix

/// A source that provides the client's token for each connection.
///
/// If the token expires or is revoked, the connection closes and the client reconnects with the
/// source's current token.
public struct TokenSource: Sendable {
    private enum Kind: Sendable {
        case fixed(String)
        case file(String)
        case closure(@Sendable () async throws -> String)
    }

    private let kind: Kind

    /// A token that never changes.
    package static func fixed(_ token: String) -> TokenSource { TokenSource(kind: .fixed(token)) }

    var isFixed: Bool { if case .fixed = self.kind { true } else { false } }

    /// Reads the token from a file, such as a secret that your platform mounts and rotates.
    public static func file(_ path: String) -> TokenSource { TokenSource(kind: .file(path)) }

    /// Gets the token from a closure.
    ///
    /// The client calls `token` for each connection attempt. Evaluations do not wait for it. If the
    /// closure does not return in time, the attempt fails and the client retries.
    public static func closure(
        _ token: @escaping @Sendable () async throws -> String
    ) -> TokenSource {
        TokenSource(kind: .closure(token))
    }

    /// The token now; fails with `BanderaError`, also when it does not come in time.
    ///
    /// Never for good: a secret may be mounted later than the program starts.
    func token(
        on eventLoop: any EventLoop,
        within limit: TimeAmount
    ) -> EventLoopFuture<String> {
        if case .fixed(let text) = self.kind, let token = try? Self.checked(text) {
            return eventLoop.makeSucceededFuture(token)
        }
        let promise = eventLoop.makePromise(of: String.self)
        let kind = self.kind
        let task = Task {
            do {
                promise.succeed(try Self.checked(try await Self.text(kind, eventLoop)))
            } catch {
                promise.fail(Self.failure("\((error as? BanderaError)?.message ?? "\(error)")"))
            }
        }
        let timer = eventLoop.scheduleTask(in: limit) {
            promise.fail(Self.failure("its source does not answer"))
            task.cancel()
        }
        promise.futureResult.whenComplete { _ in timer.cancel() }
        return promise.futureResult
    }

    private static func text(_ kind: Kind, _ eventLoop: any EventLoop) async throws -> String {
        switch kind {
        case .fixed(let token): return token
        case .closure(let token): return try await token()
        case .file(let path):
            let read = NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) {
                try SmallFile.bytes(of: path, bytesMax: ClientLimits.tokenBytesMax)
            }
            guard let bytes = try await read.get() else {
                throw BanderaError(.invalidConfiguration, "there is no file \(path)")
            }
            guard let text = SavedText.utf8(bytes) else {
                throw BanderaError(.invalidConfiguration, "\(path) is no text file")
            }
            return String(decoding: text, as: UTF8.self)
        }
    }

    private static func failure(_ reason: String) -> BanderaError {
        BanderaError(.unavailable, "cannot get a token: \(reason)")
    }

    /// The token without the blanks and the line end around it; refuses what can be none.
    static func checked(_ text: String) throws(BanderaError) -> String {
        let token = text.trimmed
        guard !token.isEmpty else {
            throw BanderaError(.invalidConfiguration, "the token is empty")
        }
        guard token.utf8.count <= ClientLimits.tokenBytesMax,
            token.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
        else {
            throw BanderaError(
                .invalidConfiguration,
                "the token has blanks or other characters that no token has; copy it again"
            )
        }
        return token
    }
}
