internal import Flags

/// Who did something, as far as that is known.
package struct Hand: Hashable, Sendable {
    /// As in the history.
    package let actor: String
    /// The id of the member's token that was shown; empty for all others.
    package let token: String

    package init(actor: String, token: String = "") {
        self.actor = actor
        self.token = token
    }
}

/// What is known of who is behind the names that hands have.
package protocol Identities {
    /// Who acts in an actor's name; the actor itself when nobody else is known to.
    func person(behind actor: String) -> String
    /// Who created the token that a hand showed, or a token of somebody who did, and so may have its secret.
    func makers(of hand: Hand) -> Set<String>
}

extension Identities {
    /// Whether one person can have done both: what takes two people, such hands do not do together.
    ///
    /// Whoever created tokens of two other members can act as both of them: that is not found out here,
    /// since it is how most organizations give out tokens. The history names the tokens.
    package func canBeOne(_ hand: Hand, _ other: Hand) -> Bool {
        let (one, two) = (self.person(behind: hand.actor), self.person(behind: other.actor))
        return one == two || self.makers(of: hand).contains(two)
            || self.makers(of: other).contains(one)
    }

    /// Refuses what takes another person than who did something, such as "started this release".
    ///
    /// - Parameter act: what somebody else must do.
    func demandAnother(
        than other: Hand,
        for hand: Hand,
        who deed: @autoclosure () -> Phrase,
        to act: @autoclosure () -> Phrase
    ) throws(ReleasesError) {
        guard self.canBeOne(hand, other) else { return }
        throw ReleasesError(
            .ownApproval,
            .somebodyElseMust(self.reason(against: hand, after: other, deed()), act())
        )
    }

    private func reason(against hand: Hand, after other: Hand, _ deed: Phrase) -> Phrase {
        let (one, two) = (self.person(behind: hand.actor), self.person(behind: other.actor))
        guard one != two else { return .subjectAndPredicate(self.naming(hand), deed) }
        let (maker, holder) = self.makers(of: hand).contains(two) ? (two, one) : (one, two)
        return
            .mayBeOnePerson(holder, maker, deed)
    }

    /// An actor, and who is behind it when that is another name.
    func naming(_ hand: Hand) -> Phrase {
        let name = self.person(behind: hand.actor)
        return name == hand.actor ? .verbatim(name) : .personAs(name, hand.actor)
    }
}

/// Takes every actor for a person of its own.
package struct PlainNames: Identities {
    package init() {}

    package func person(behind actor: String) -> String { actor }

    package func makers(of hand: Hand) -> Set<String> { [] }
}

extension Release {
    /// Who started it.
    var starter: Hand { Hand(actor: self.startedBy, token: self.startedWith) }
}

extension Release.Approval {
    /// Who gave it.
    package var hand: Hand { Hand(actor: self.actor, token: self.token) }
}
