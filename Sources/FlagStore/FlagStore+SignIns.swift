package import Flags
internal import HashTreeCollections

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
        let parts = actor.split(separator: "/").map(String.init)
        guard parts.count == 3, parts[0] == "member" else { return nil }
        return self.member(parts[2], of: parts[1])?.authority
    }

    mutating func change(_ change: SignInChange, _ stamp: CommandStamp) throws(Refusal) -> [Effect]
    {
        let ended = self.signIns[change.ends]
        guard change.ends.isEmpty || ended != nil else {
            throw .missing("such sign-in", in: "the cluster")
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
        guard !new.actor.hasPrefix("member/") || self.authority(ofMember: new.actor) != nil else {
            throw .missing(new.actor, in: new.organization)
        }
        guard !new.sha256.isEmpty, new.sha256.utf8.allSatisfy({ $0 < 0x80 }),
            self.signIns[new.sha256] == nil
        else { throw Refusal(code: .invalid, message: "a sign-in needs the hash of a new secret") }
    }

    /// Ends expired sign-ins; at a limit, also those that expire first.
    private mutating func makeRoom(for new: SignIn, at time: Timestamp) -> [Effect] {
        let all = self.signIns.all(of: new.organization)
        let valid = all.drop { $0.expiresAt <= time }
        let own = valid.filter { $0.actor == new.actor }
        var ended = Array(all[..<valid.startIndex])
        if own.count >= self.limits.signInsPerActorMax {
            ended += own.prefix(1)
        } else if valid.count >= self.limits.signInsPerOrganizationMax {
            ended += valid.prefix(1)
        }
        return self.end(ended)
    }

    private mutating func end(_ ended: [SignIn]) -> [Effect] {
        for signIn in ended { self.signIns.remove(signIn) }
        return ended.map { .signInEnded($0.sha256) }
    }
}
