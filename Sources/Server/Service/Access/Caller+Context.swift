package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
internal import Flags

extension Caller {
    /// Refuses to answer for a context that the application's server has not signed, where the caller's token
    /// requires that: otherwise whoever has the token could ask in any user's name.
    package func checkContext(of call: MethodCall) throws(Status) {
        guard !self.contextKey.isEmpty else { return }
        switch call {
        case .evaluate(let request):
            try self.check(request.signature, of: request.context, in: request.environment)
        case .evaluateAll(let request):
            try self.check(request.signature, of: request.context, in: request.environment)
        case .watch(let request):
            try self.check(request.signature, of: request.context, in: request.environment)
        case .reportUsage(let report):
            for unit in report.units {
                try self.check(unit.signature, of: unit.context, in: report.environment)
            }
        default: return
        }
    }

    private func check(
        _ signature: String,
        of context: EvaluationContext?,
        in environment: EnvironmentID
    ) throws(Status) {
        let text = context?.signedText(in: environment)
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
