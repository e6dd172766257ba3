package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
internal import Flags

extension Caller {
    /// Refuses to answer for a context that the application's server has not signed, where the caller's token
    /// requires that: otherwise whoever has the token could ask in any user's name.
    package func checkContext(of call: MethodCall) throws(Status) {
        guard !self.contextKey.isEmpty else { return }
        let text: String?
        let signature: String
        switch call {
        case .evaluate(let request):
            text = request.context.signedText(in: request.environment)
            signature = request.signature
        case .evaluateAll(let request):
            text = request.context.signedText(in: request.environment)
            signature = request.signature
        case .watch(let request):
            text = request.context?.signedText(in: request.environment)
            signature = request.signature
        case .reportUsage(let report):
            guard let user = report.user else { return }
            text = user.context.signedText(in: report.environment)
            signature = user.signature
        default: return
        }
        guard let text, ContextSignature.isValid(signature, of: text, by: self.contextKey) else {
            throw Status(
                code: .permissionDenied,
                message:
                    "\(self.actor) is refused: the context is not signed by the application's server "
                    + "with the key of this token",
                detail: ErrorDetail(reason: "CONTEXT_SIGNATURE")
            )
        }
    }
}
