/// A row of history as its hash sees it: the fields of an exported row, in their order.
package struct HistoryLink: Hashable, Sendable {
    /// `revision << 3 | n` for the n-th row of a revision.
    package var id: UInt64
    /// The change's place in the one order.
    package var revision: UInt64
    /// The tenant; empty for the platform's own.
    package var organization: String
    /// Empty for what belongs to no environment.
    package var environment: String
    /// What kind of thing the row is about.
    package var kind: String
    /// The thing's key or id.
    package var subject: String
    /// Milliseconds since 1970.
    package var time: Int64
    /// Who asked for it.
    package var actor: String
    /// What was done.
    package var action: String
    /// Why; may be empty.
    package var reason: String
    /// JSON of what changed, as it was; empty when there was nothing before.
    package var before: String
    /// JSON of what changed, as it is; empty when there is nothing after.
    package var after: String

    /// Gathers the fields of a row.
    package init(
        id: UInt64,
        revision: UInt64,
        organization: String,
        environment: String,
        kind: String,
        subject: String,
        time: Int64,
        actor: String,
        action: String,
        reason: String,
        before: String,
        after: String
    ) {
        self.id = id
        self.revision = revision
        self.organization = organization
        self.environment = environment
        self.kind = kind
        self.subject = subject
        self.time = time
        self.actor = actor
        self.action = action
        self.reason = reason
        self.before = before
        self.after = after
    }

    /// The row's hash when it follows the row with the hash `previous`.
    package func hash(
        after previous: PortableSHA256.Digest,
        by function: HashFunction = PortableSHA256.hash
    ) -> PortableSHA256.Digest {
        Self.hash(
            by: function,
            after: previous,
            id: self.id,
            revision: self.revision,
            organization: self.organization.utf8.span,
            environment: self.environment.utf8.span,
            kind: self.kind.utf8.span,
            subject: self.subject.utf8.span,
            time: self.time,
            actor: self.actor.utf8.span,
            action: self.action.utf8.span,
            reason: self.reason.utf8.span,
            before: self.before.utf8.span,
            new: self.after.utf8.span
        )
    }

    /// The hash of a row whose texts are UTF-8 somewhere: the one place that knows the format.
    ///
    /// SHA-256 over the previous hash's 32 bytes and every field in order: numbers as eight bytes,
    /// the highest first; texts as their length, written like a number, and their bytes.
    package static func hash(
        by function: HashFunction,
        after previous: PortableSHA256.Digest,
        id: UInt64,
        revision: UInt64,
        organization: Span<UInt8>,
        environment: Span<UInt8>,
        kind: Span<UInt8>,
        subject: Span<UInt8>,
        time: Int64,
        actor: Span<UInt8>,
        action: Span<UInt8>,
        reason: Span<UInt8>,
        before: Span<UInt8>,
        new after: Span<UInt8>
    ) -> PortableSHA256.Digest {
        var row: [UInt8] = []
        let texts = before.count + after.count + reason.count + actor.count + subject.count
        row.reserveCapacity(texts + 512)
        let bytes = previous.inlineBytes
        row.append(copying: bytes.span)
        row.append(number: id)
        row.append(number: revision)
        row.append(text: organization)
        row.append(text: environment)
        row.append(text: kind)
        row.append(text: subject)
        row.append(number: UInt64(bitPattern: time))
        row.append(text: actor)
        row.append(text: action)
        row.append(text: reason)
        row.append(text: before)
        row.append(text: after)
        return function(row.span)
    }
}

/// Computes the SHA-256 of bytes: `PortableSHA256.hash`, or that of a library, which uses the processor's
/// own instructions for it.
package typealias HashFunction = @Sendable (Span<UInt8>) -> PortableSHA256.Digest

extension [UInt8] {
    fileprivate mutating func append(number: UInt64) {
        // Unsafe only in name: a number's own bytes, the highest first.
        unsafe Swift.withUnsafeBytes(of: number.bigEndian) { unsafe self.append(contentsOf: $0) }
    }

    fileprivate mutating func append(text: Span<UInt8>) {
        self.append(number: UInt64(text.count))
        self.append(copying: text)
    }

    fileprivate mutating func append(copying bytes: Span<UInt8>) {
        // Unsafe: the span's own memory, for as long as it is copied.
        unsafe bytes.withUnsafeBufferPointer { unsafe self.append(contentsOf: $0) }
    }
}
