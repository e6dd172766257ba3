package import BanderaTLS
internal import Flags

extension Caller {
    /// Whom a verified certificate stands for, or a token of the configuration file.
    package init(_ identity: PeerIdentity) {
        switch identity.name {
        case .node(let id):
            self.init(node: id)
        case .operator(let name):
            self.init(actor: ActorID.operator(name).name, authority: .platform)
        case .relay:
            // A relay's rights are those of its token. No organization has such a name.
            self.init(
                actor: identity.path,
                authority: Authority(role: .clientSDK, organization: identity.path)
            )
        case .sdk(let organization, let environment):
            self.init(
                actor: ActorID.sdk(organization: organization, environment: environment).name,
                authority: Authority(
                    role: .serverSDK,
                    organization: organization,
                    environment: environment
                )
            )
        }
    }
}
