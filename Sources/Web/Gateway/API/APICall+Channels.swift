internal import BanderaClientProtocol
internal import Flags

extension APICall {
    /// Passes `If-Match` to a change of a channel, and refuses options that a test or a change of nodes would ignore.
    func withChannelOptions(_ terms: WriteOptions) throws(FlagsError) -> APICall {
        switch self.kind {
        case .read(.putChannel(var request)):
            request.basedOn = terms.basedOn ?? request.basedOn
            return .read(request, MethodCall.putChannel)
        case .read(.removeChannel(var request)):
            request.basedOn = terms.basedOn ?? request.basedOn
            return .read(request, MethodCall.removeChannel)
        case .read(.testChannel), .administer:
            guard terms.isProposal || terms.isDryRun else { return self }
            let option = terms.isProposal ? "proposal" : "dry_run"
            throw FlagsError(.invalidDocument, "this request has no \(option)", member: option)
        default: return self
        }
    }
}
