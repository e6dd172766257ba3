internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Logging
internal import NIOCore
internal import OpenID
internal import Panel
internal import Service

/// The requirements of `SignInBackend`.
extension PanelBridge {
    var settings: SignInSettings { self.surroundings.signIn }

    func catchUp() async throws(Status) {
        _ = try await self.answer { loop, call in
            loop.whenReadable(.zero, true, for: call) { call.answer(PackedAnswer(body: [])) }
        }
    }

    func commit(_ change: SignInChange) async throws(Status) -> Revision {
        let answer = try await self.answer { loop, call in
            loop.submit(change, for: call) { call.answer(WriteResponse(revision: $0)) }
        }
        guard let response = try? WriteResponse.decode(answer) else {
            throw Status(code: .internal)
        }
        return response.revision
    }

    func countDenied(_ actor: String, in organization: String) {
        self.surroundings.usage.denied(
            CallCount(actor: actor, organization: organization, method: "panel/sign-in", count: 1)
        )
    }

    func log(_ error: OpenIDError, of organization: String) {
        self.surroundings.logger.warning(
            "single sign-on failed",
            metadata: ["organization": "\(organization)", "reason": "\(error.message)"]
        )
    }

    /// Makes a call in the node's own name on the event loop, and waits for its end.
    private func answer(
        _ start: @escaping @Sendable (ClientLoop, TaskCall) -> Void
    ) async throws(Status) -> [UInt8] {
        try await withCheckedContinuation { (continuation: TaskCall.Continuation) in
            self.bound.eventLoop.execute {
                let loop = self.bound.value.loop
                start(loop, TaskCall(Credentials(), on: loop, continuation))
            }
        }.get()
    }
}
