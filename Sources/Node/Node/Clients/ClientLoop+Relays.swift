internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Relaying
internal import Replica
internal import Service

/// What a node does for the relays that it feeds, beside their watches.
extension ClientLoop {
    /// Takes a relay's announcement, and answers when the credentials differ from those that it has.
    func sync(_ request: RelaySyncRequest, for call: any ServiceCall) {
        call.isStale = false
        let environment = request.environment
        guard let grants = self.grants(for: environment) else {
            return call.refuse(.noEnvironment(environment).marked(by: self.store))
        }
        self.services.features.relays.heard(
            request,
            isCertified: call.isCertifiedRelay,
            by: self.profile.id,
            now: self.now
        )
        self.usedTokens.add(request.usedTokens, of: environment.organization, in: self.store)
        self.syncs.hold(request, of: call, tag: grants.tag) {
            do throws(Status) {
                // The change may be the revocation of the relay's own token.
                try self.authorize(.syncRelay(request), by: try self.caller(of: call))
                guard let grants = self.grants(for: environment) else {
                    throw .noEnvironment(environment)
                }
                var response = self.watches.syncResponse(tag: grants.tag, in: environment)
                if request.wantsAccess(of: response.tag) { response.access = grants.access }
                response.acknowledgements = self.services.features.relays.mailbox.take(for: request)
                call.answer(response)
            } catch {
                call.refuse(error)
            }
        }
    }

    /// Tells waiting relays of changed credentials.
    func releaseSyncs(after publication: Publication) {
        guard !self.syncs.isEmpty else { return }
        let store = self.store
        let mark = [store.tokenChanges, store.cluster.revocations.last?.revision.rawValue ?? 0]
        guard mark != self.syncs.mark || publication.isReplaced else { return }
        self.syncs.mark = mark
        self.syncs.release { self.grants(for: $0)?.tag != $1 }
    }

    private func grants(for environment: EnvironmentID) -> RelayGrants? {
        RelayGrants(for: environment, in: self.store, self.profile.access)
    }
}
