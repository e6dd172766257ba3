package import Flags

/// What is known of who is behind the names that principals have.
package protocol Identities {
    /// Who acts in an actor's name; the actor itself when nobody else is known to.
    func person(behind actor: String) -> String
    /// Who created the token that a principal showed, or a token of somebody who did, and so may have its secret.
    func makers(of principal: Principal) -> Set<String>
}

extension Identities {
    /// Whether one person can have done both: what takes two people, such principals do not do together.
    ///
    /// Whoever created tokens of two other members can act as both of them: that is not found out here,
    /// since it is how most organizations give out tokens. The history names the tokens.
    package func canBeOne(_ principal: Principal, _ other: Principal) -> Bool {
        let (one, two) = (self.person(behind: principal.actor), self.person(behind: other.actor))
        return one == two || self.makers(of: principal).contains(two)
            || self.makers(of: other).contains(one)
    }

    /// Refuses what takes another person than who did something, such as "started this release".
    ///
    /// - Parameter act: what somebody else must do.
    func demandAnother(
        than other: Principal,
        for principal: Principal,
        who deed: @autoclosure () -> Phrase,
        to act: @autoclosure () -> Phrase
    ) throws(ReleasesError) {
        guard self.canBeOne(principal, other) else { return }
        throw ReleasesError(
            .ownApproval,
            .somebodyElseMust(self.reason(against: principal, after: other, deed()), act())
        )
    }

    private func reason(
        against principal: Principal,
        after other: Principal,
        _ deed: Phrase
    ) -> Phrase {
        let (one, two) = (self.person(behind: principal.actor), self.person(behind: other.actor))
        guard one != two else { return .subjectAndPredicate(self.naming(principal), deed) }
        let (maker, holder) = self.makers(of: principal).contains(two) ? (two, one) : (one, two)
        return
            .mayBeOnePerson(holder, maker, deed)
    }

    /// An actor, and who is behind it when that is another name.
    func naming(_ principal: Principal) -> Phrase {
        let name = self.person(behind: principal.actor)
        return name == principal.actor ? .verbatim(name) : .personAs(name, principal.actor)
    }
}

/// Takes every actor for a person of its own.
package struct PlainNames: Identities {
    package init() {}

    package func person(behind actor: String) -> String { actor }

    package func makers(of principal: Principal) -> Set<String> { [] }
}

extension Release {
    /// Who started it.
    package var starter: Principal { Principal(actor: self.startedBy, token: self.startedWith) }
}

extension Release.Approval {
    /// Who gave it.
    package var principal: Principal { Principal(actor: self.actor, token: self.token) }
}
