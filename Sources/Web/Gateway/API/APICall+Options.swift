internal import BanderaClientProtocol
internal import Flags

extension APICall {
    /// Passes `If-Match` to the methods that take it, and refuses options that a change would ignore.
    func withOptions(_ terms: ChangeTerms) throws(FlagsError) -> APICall {
        switch self.kind {
        case .read(.putChannel(var request)):
            request.basedOn = terms.basedOn ?? request.basedOn
            return .read(request, MethodCall.putChannel)
        case .read(.removeChannel(var request)):
            request.basedOn = terms.basedOn ?? request.basedOn
            return .read(request, MethodCall.removeChannel)
        case .read(.switchFlag(var request)):
            request.terms.basedOn = terms.basedOn
            return .read(request, MethodCall.switchFlag)
        case .read(.editSegment(var request)):
            request.terms.basedOn = terms.basedOn
            return .read(request, MethodCall.editSegment)
        case .read(let call) where !type(of: call.request).method.isWrite: return self
        case .read, .administer:
            if let basis = terms.basedOn {
                let header = basis == .zero ? "If-None-Match" : "If-Match"
                throw FlagsError(.invalidDocument, "this request takes no \(header): omit it")
            }
            guard terms.isProposal || terms.isDryRun else { return self }
            let option = terms.isProposal ? "proposal" : "dry_run"
            throw FlagsError(.invalidDocument, "this request has no \(option)", member: option)
        case .change, .acknowledge, .report: return self
        }
    }
}
