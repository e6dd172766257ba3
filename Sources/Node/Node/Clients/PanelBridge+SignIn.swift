internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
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

    var guesses: GuessLimit { self.surroundings.guesses }

    func clientAddress() async -> String { await self.onLoop { $1.clientAddress } }

    func key(from password: Password, salt: String) async throws(Status) -> String {
        let (guesses, planners) = (self.guesses, self.surroundings.planners)
        try guesses.beginCheck()
        defer { guesses.endCheck() }
        let key: String? = await withCheckedContinuation { continuation in
            // No organization has this name, and all its jobs take turns on one thread.
            let isAccepted = planners.submit(for: "@passwords") {
                continuation.resume(returning: password.key(salt: salt))
            }
            if !isAccepted { continuation.resume(returning: nil) }
        }
        guard let key else { throw Status(code: .unavailable) }
        return key
    }

    func commit(_ change: ResourceChange, as caller: Caller?) async throws(Status) {
        _ = try await self.answer { loop, call in
            let write = WriteRequest(change)
            do throws(Status) {
                try write.checkFormat(loop.store.cluster.format)
                let pending = ClientLoop.PendingCall.signIn(call) {
                    call.answer(WriteResponse(revision: $0))
                }
                loop.submitOwn(write, pending, as: caller)
            } catch {
                call.refuse(error)
            }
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
