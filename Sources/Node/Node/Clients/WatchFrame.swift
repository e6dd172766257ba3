internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import Gateway
internal import NIOCore

/// An event as it is sent to any number of watches: to people as it is, to applications without who made and
/// changed things, which are often e-mail addresses.
///
/// Each form is encoded when the first watch takes it.
final class WatchFrame {
    private let message: WatchMessage
    private var complete: PreparedFrame?
    private var nameless: PreparedFrame?
    private var events: [EventKey: ByteBuffer] = [:]

    /// The forms in which clients of HTTP get it.
    private struct EventKey: Hashable {
        let format: EventFormat
        let isForPeople: Bool
    }

    init(_ message: WatchMessage) { self.message = message }

    /// Everything up to here is known with it.
    var revision: Revision { self.message.event.revision ?? .zero }

    /// The events that say the same to clients of HTTP.
    func events(
        in format: EventFormat,
        of environment: EnvironmentID,
        isForPeople: Bool
    ) -> ByteBuffer {
        let key = EventKey(format: format, isForPeople: isForPeople)
        if let known = self.events[key] { return known }
        let message = isForPeople ? self.message : self.message.withoutNames
        let made = ByteBuffer(bytes: message.events(in: format, of: environment))
        self.events[key] = made
        return made
    }

    func frame(isForPeople: Bool) -> PreparedFrame {
        if isForPeople {
            let frame = self.complete ?? PreparedFrame(message: self.message.encode())
            self.complete = frame
            return frame
        }
        let frame = self.nameless ?? PreparedFrame(message: self.message.withoutNames.encode())
        self.nameless = frame
        return frame
    }
}

@available(*, unavailable)
extension WatchFrame: Sendable {}

extension WatchMessage {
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
        return Change(
            revision: self.revision,
            environment: self.environment,
            item: item,
            isUrgent: self.isUrgent
        )
    }
}
