internal import ArgumentParser
internal import BanderaTLS
internal import Flags

/// Who a certificate is for, as people name it: `node 2`, `operator ana`, `sdk acme/production`.
struct CertificateHolder {
    enum Kind: String, CaseIterable, ExpressibleByArgument {
        case node
        case relay
        case `operator`
        case sdk
    }

    let kind: Kind
    let name: String

    /// The identity that certificates have for it.
    func identityName() throws(CommandFailure) -> PeerIdentity.Name {
        switch self.kind {
        case .node:
            guard let id = UInt64(self.name), id > 0 else {
                throw .usage(Texts.invalidNode(self.name))
            }
            return .node(id)
        case .relay:
            return .relay(self.name)
        case .operator:
            return .operator(self.name)
        case .sdk:
            do throws(FlagsError) {
                let environment = try EnvironmentID(parsing: self.name)
                return .sdk(
                    organization: environment.organization,
                    environment: environment.environment
                )
            } catch {
                throw .usage(error.message)
            }
        }
    }
}
