package import BanderaClientProtocol
internal import BanderaCompression
package import BanderaTransport
internal import BanderaWire
package import Flags
package import NIOCore

/// A form in which a door sends the messages of watches.
///
/// Frames cache their bytes by its identity.
package final class WatchEncoding: Sendable {
    fileprivate let encode: @Sendable (WatchMessage, EnvironmentID) -> [UInt8]

    package init(_ encode: @escaping @Sendable (WatchMessage, EnvironmentID) -> [UInt8]) {
        self.encode = encode
    }
}

/// A message for any number of watches, encoded once in each form when the first watch takes it.
///
/// Applications receive it without the names of authors, which are often e-mail addresses.
package final class WatchFrame {
    package let message: WatchMessage
    private var frames = InlineArray<4, PreparedFrame?>(repeating: nil)
    private var compressionCount = 0
    private var encoded: [Form: ByteBuffer] = [:]
    /// The frame with edits in place of long lists; `nil` if there are none.
    private var edited: WatchFrame?

    /// Smaller messages gain too little.
    private static let compressedBytesMin = 4 << 10

    private struct Form: Hashable {
        let encoding: ObjectIdentifier
        let isForPeople: Bool
    }

    package init(_ message: WatchMessage) {
        guard case .changes(let news) = message.event,
            news.changes.contains(where: { $0.edit != nil })
        else {
            self.message = message
            return
        }
        self.message = message.delivered(asEdits: false)
        self.edited = WatchFrame(delivering: message.delivered(asEdits: true))
    }

    private init(delivering message: WatchMessage) { self.message = message }

    /// The frame for the client of a watch.
    package func form(for request: WatchRequest) -> WatchFrame {
        request.acceptsEdits ? self.edited ?? self : self
    }

    /// The revision that a client has after this frame.
    package var revision: Revision { self.message.event.revision ?? .zero }

    /// Whether it has the values of one context.
    package var hasValues: Bool { if case .values = self.message.event { true } else { false } }

    /// The number of forms that were made, apart from plain ones of the binary protocol.
    package var encodingCount: Int {
        self.encoded.count + self.compressionCount + (self.edited?.encodingCount ?? 0)
    }

    /// The message in a door's encoding.
    package func bytes(
        in encoding: WatchEncoding,
        of environment: EnvironmentID,
        isForPeople: Bool
    ) -> ByteBuffer {
        let form = Form(encoding: ObjectIdentifier(encoding), isForPeople: isForPeople)
        if let known = self.encoded[form] { return known }
        let message = isForPeople ? self.message : self.message.withoutNames
        let made = ByteBuffer(bytes: encoding.encode(message, environment))
        self.encoded[form] = made
        return made
    }

    /// The message in the binary protocol, which most watches use.
    package func frame(isForPeople: Bool, acceptsGzip: Bool) -> PreparedFrame {
        let form = (isForPeople ? 1 : 0) + (acceptsGzip ? 2 : 0)
        if let known = self.frames[form] { return known }
        var bytes = (isForPeople ? self.message : self.message.withoutNames).encode()
        if acceptsGzip, bytes.count >= Self.compressedBytesMin {
            bytes = Gzip.compress(bytes, level: 1) ?? bytes
            self.compressionCount += 1
        }
        let made = PreparedFrame(message: bytes)
        self.frames[form] = made
        return made
    }
}

@available(*, unavailable)
extension WatchFrame: Sendable {}

extension WatchMessage {
    fileprivate func delivered(asEdits: Bool) -> WatchMessage {
        guard case .changes(var news) = self.event else { return self }
        news.changes = news.changes.map { $0.delivered(asEdit: asEdits) }
        return WatchMessage(event: .changes(news), epoch: self.epoch)
    }

    /// The same without who made and changed flags and segments.
    var withoutNames: WatchMessage {
        var message = self
        switch self.event {
        case .snapshot(var part):
            part.flags = part.flags.map(\.withoutNames)
            part.segments = part.segments.map(\.withoutNames)
            message.event = .snapshot(part)
        case .changes(var changes):
            changes.changes = changes.changes.map(\.withoutNames)
            message.event = .changes(changes)
        case .bookmark, .resync, .values: break
        }
        return message
    }
}

extension Change {
    fileprivate var withoutNames: Change {
        let item: Item =
            switch self.item {
            case .flag(let flag): .flag(flag.withoutNames)
            case .segment(let segment): .segment(segment.withoutNames)
            case .segmentRemoved: self.item
            }
        return self.replacing(item, edit: self.edit)
    }
}
