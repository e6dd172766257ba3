package import BanderaClientProtocol
internal import BanderaCrypto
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
        // Signed attributes precede the signature itself, with a dot between them.
        let parts = signature.split(separator: ".", maxSplits: 1).map(String.init)
        let encoded = parts.count == 2 ? parts[0] : nil
        guard let context, let text = context.signedText(in: environment, attributes: encoded),
            ContextSignature.isValid(parts.last ?? "", of: text, by: self.contextKey)
        else {
            throw self.refusal(
                "the context is not signed by the application's server with the key of this token"
            )
        }
        guard let encoded else { return }
        guard let json = Base64Address.decode(encoded),
            let document = try? JSONReader.context(json),
            let signed = try? SignedAttributes(document: document)
        else {
            throw self.refusal(
                "the signature does not begin with {\"attributes\": {…}, \"unsigned\": […]} in "
                    + "base64url without padding"
            )
        }
        if let name = signed.difference(to: context) {
            throw self.refusal("the attribute \(name) is not as the application's server signed it")
        }
    }

    private func refusal(_ cause: String) -> Status {
        Status(
            code: .permissionDenied,
            message: "\(self.actor) is refused: \(cause)",
            detail: ErrorDetail(reason: .contextSignature)
        )
    }
}
