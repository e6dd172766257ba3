package import BanderaClient
package import BanderaClientProtocol
internal import Flags

extension AdministrationClient {
    /// Asks for portion after portion, the later ones as `rest` says, and joins them.
    package func portions<Request: PortionRequest>(
        _ first: Request,
        rest: Request? = nil
    ) async throws(BanderaError) -> Request.Answer {
        var all = try await self.call(first)
        var request = rest ?? first
        // Another node may answer the next part: it must not know less.
        request.atLeast = max(request.atLeast, all.revision)
        while let next = all.next {
            request.after = next
            let part = try await self.call(request)
            request.atLeast = max(request.atLeast, part.revision)
            all.append(part)
        }
        return all
    }
}
