package import Flags

/// The panel's sessions and one-time links.
extension FlagStore {
    /// The sign-in whose secret has this hash, even if it has expired.
    package func signIn(sha256: String) -> SignIn? { self.signIns[sha256] }

    /// The sign-ins of an organization, in the order in which they expire.
    package func signIns(of organization: String) -> [SignIn] { self.signIns.all(of: organization) }

    /// The organization whose branding names a host.
    package func organization(atHost host: String) -> Organization? {
        self.hosts[host].flatMap { self.organization($0) }
    }

    /// The permissions of the member whom the history calls `actor`; `nil` if there is no such member.
    package func authority(ofMember actor: String) -> Authority? {
        guard case .member(let organization, let name) = ActorID(actor) else { return nil }
        return self.member(name, of: organization)?.authority
    }

    mutating func change(_ change: SignInChange, _ stamp: CommandStamp) throws(Refusal) -> [Effect]
    {
        let ended = self.signIns[change.ends]
        guard change.ends.isEmpty || ended != nil else {
            throw .missing(.suchSignIn, in: Phrase.theCluster)
        }
        if let new = change.begins { try self.check(new) }
        var effects = self.end(ended.map { [$0] } ?? [])
        guard let new = change.begins else { return effects }
        effects += self.makeRoom(for: new, at: stamp.time)
        self.signIns.insert(new)
        return effects + [.signIn(new)]
    }

    /// Ends the sign-ins of an organization that `isEnded` selects.
    mutating func endSignIns(of organization: String, where isEnded: (SignIn) -> Bool) -> [Effect] {
        self.end(self.signIns.all(of: organization).filter(isEnded))
    }

    /// The member or organization may have been removed since the node checked the credential.
    private func check(_ new: SignIn) throws(Refusal) {
        guard new.organization.isEmpty || self.organization(new.organization) != nil else {
            throw .noOrganization(new.organization)
        }
        guard !ActorID.isMember(new.actor) || self.authority(ofMember: new.actor) != nil else {
            throw .missing(.verbatim(new.actor), in: new.organization)
        }
        guard !new.sha256.isEmpty, new.sha256.utf8.allSatisfy({ $0 < 0x80 }),
            self.signIns[new.sha256] == nil
        else { throw Refusal(code: .invalid, message: "a sign-in needs the hash of a new secret") }
    }

    /// Ends expired sign-ins; at a limit, also those that expire first.
    private mutating func makeRoom(for new: SignIn, at time: Timestamp) -> [Effect] {
        var ended: [SignIn] = []
        var valid: (count: Int, first: SignIn?) = (0, nil)
        var own = valid
        for signIn in self.signIns.unsorted(of: new.organization) {
            guard time < signIn.expiresAt else {
                ended.append(signIn)
                continue
            }
            valid.count += 1
            if signIn.expires(before: valid.first) { valid.first = signIn }
            guard signIn.actor == new.actor else { continue }
            own.count += 1
            if signIn.expires(before: own.first) { own.first = signIn }
        }
        // All nodes must produce the effects in the same order.
        ended.sort { $0.expires(before: $1) }
        if own.count >= self.limits.signInsPerActorMax, let first = own.first {
            ended.append(first)
        } else if valid.count >= self.limits.signInsPerOrganizationMax, let first = valid.first {
            ended.append(first)
        }
        return self.end(ended)
    }

    mutating func end(_ ended: [SignIn]) -> [Effect] {
        for signIn in ended { self.signIns.remove(signIn) }
        return ended.map { .signInEnded($0.sha256) }
    }
}
