internal import BanderaCrypto
package import BanderaWire
package import FlagStore
package import Flags

/// A right that is in an address: for event streams and caches, which cannot send a token.
///
/// It is sealed with the hash of the token that asked for it, which all nodes know, and ends with that token.
package struct Ticket: Hashable, Sendable {
    /// What it is good for.
    package enum Purpose: String, Hashable, Sendable, CaseIterable {
        /// To be told when the values for a context change.
        case events
        /// To read an environment's rules through caches.
        case rules
        /// To read what flags are for anybody through caches.
        case values
    }

    package let purpose: Purpose
    package let environment: EnvironmentID
    /// Whose values it is about.
    package var context: EvaluationContext?
    /// That of the context, where the token asks for one.
    package var signature = ""
    /// `nil` for as long as the token is valid.
    package var expiresAt: Timestamp?

    package init(
        _ purpose: Purpose,
        for environment: EnvironmentID,
        context: EvaluationContext? = nil,
        signature: String = "",
        expiresAt: Timestamp? = nil
    ) {
        self.purpose = purpose
        self.environment = environment
        self.context = context
        self.signature = signature
        self.expiresAt = expiresAt
    }

    /// Seals the ticket; `nil` for a caller without a token of the organization.
    package func sealed(for caller: Caller, in store: FlagStore) -> SealedTicket? {
        let organization = caller.authority.organization
        guard let id = caller.token, let token = store.token(id, of: organization) else {
            return nil
        }
        var json = JSONWriter(reservingBytes: 256)
        self.write(to: &json)
        guard let sealed = try? SealedText.seal(json.bytes, with: token.sha256) else { return nil }
        json.verbatim(id)
        json.verbatim("~" + token.revision.description)
        return SealedTicket(
            text: organization + "~" + id + "~" + sealed,
            contents: json.bytes
        )
    }

    private func write(to json: inout JSONWriter) {
        json.beginObject()
        if let context = self.context { json.member("context", context.document) }
        json.member("environment", self.environment.description)
        if let end = self.expiresAt { json.member("expires_at", Value.moment(end)) }
        json.member("purpose", self.purpose.rawValue)
        if !self.signature.isEmpty { json.member("signature", self.signature) }
        json.endObject()
    }

    private init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(
            document,
            "a ticket",
            ["purpose", "environment", "context", "signature", "expires_at"]
        )
        self.init(
            try reader.choice("purpose"),
            for: try reader.environment("environment"),
            context: try reader.itemIfAny("context"),
            signature: try reader.text("signature", default: ""),
            expiresAt: try reader.momentIfAny("expires_at")
        )
    }
}

/// A ticket that can be handed out.
package struct SealedTicket: Sendable {
    /// The ticket as a part of an address.
    package let text: String
    /// Equal for tickets with the same contents and token, however they were sealed.
    package let contents: [UInt8]

    package init(text: String, contents: [UInt8]) {
        self.text = text
        self.contents = contents
    }
}

/// A ticket with the token that stands behind it.
package struct OpenedTicket {
    package let ticket: Ticket
    private let token: AccessToken

    /// Whom it stands for: the token's holder, with the right to what the ticket is for and no other.
    func caller(in store: FlagStore, now: Timestamp) throws(Status) -> Caller {
        guard let authority = store.authority(of: self.token, now: now),
            authority.permits(self.ticket.purpose.action, in: self.ticket.environment)
        else { throw .refusedTicket }
        return Caller(
            self.token,
            Authority(
                role: self.ticket.purpose == .rules ? .serverSDK : .clientSDK,
                organization: self.ticket.environment.organization,
                environment: self.ticket.environment.environment
            )
        )
    }

    fileprivate init(_ ticket: Ticket, _ token: AccessToken) {
        self.ticket = ticket
        self.token = token
    }
}

extension Ticket.Purpose {
    /// What the token must be good for.
    package var action: AccessAction {
        switch self {
        case .events: .watchValues
        case .rules: .watchRules
        case .values: .evaluate
        }
    }
}

extension Ticket {
    /// Opens a ticket, and finds the token that stands behind it.
    package static func open(
        _ text: String,
        for purpose: Purpose,
        in store: FlagStore,
        now: Timestamp
    ) throws(Status) -> OpenedTicket {
        let parts = text.split(separator: "~", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3, let token = store.token(parts[1], of: parts[0]),
            let sealed = SealedText.open(parts[2], with: token.sha256),
            let document = try? JSONReader.value(sealed),
            let ticket = try? Ticket(document: document),
            ticket.purpose == purpose, ticket.expiresAt.map({ now < $0 }) ?? true
        else { throw .refusedTicket }
        return OpenedTicket(ticket, token)
    }
}

extension Status {
    fileprivate static let refusedTicket = Status(
        code: .unauthenticated,
        message:
            "this address has expired, or the token that it was made with was revoked; ask for a new one",
        detail: ErrorDetail(reason: .ticketRefused)
    )
}
