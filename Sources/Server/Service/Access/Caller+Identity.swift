package import BanderaTLS
internal import Flags

extension Caller {
    /// Whom a verified certificate stands for, or a token of the configuration file.
    package init(_ identity: PeerIdentity) {
        switch identity.name {
        case .node(let id):
            self.init(node: id)
        case .operator(let name):
            self.init(actor: "operator/\(name)", authority: .platform)
        case .sdk(let organization, let environment):
            self.init(
                actor: "sdk/\(organization)/\(environment)",
                authority: Authority(
                    role: .serverSDK,
                    organization: organization,
                    environment: environment
                )
            )
        }
    }
}
