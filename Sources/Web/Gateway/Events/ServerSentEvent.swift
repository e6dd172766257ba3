package import Flags

/// An event of a stream for browsers (HTML standard, section 9.2).
package enum ServerSentEvent {
    /// The media type of streams.
    package static let type = "text/event-stream"
    /// What a stream begins with: how many milliseconds a client waits until it comes back.
    package static let greeting = Array("retry: 1000\n\n".utf8)
    /// Shows that the connection is alive.
    package static let heartbeat = Array(":\n\n".utf8)

    /// Writes an event.
    ///
    /// - Parameters:
    ///   - id: what a client that comes back names; `nil` leaves it as it was.
    ///   - data: on one line, as `JSONWriter` writes it.
    package static func write(
        id: String?,
        name: String,
        to bytes: inout [UInt8],
        _ data: (inout JSONWriter) -> Void
    ) {
        if let id { bytes.append(contentsOf: "id: \(id)\n".utf8) }
        bytes.append(contentsOf: "event: \(name)\ndata: ".utf8)
        var json = JSONWriter()
        data(&json)
        bytes.append(contentsOf: json.bytes)
        bytes.append(contentsOf: "\n\n".utf8)
    }

    /// An answer that has changed, as JSON on one line.
    package static func update(_ answer: [UInt8]) -> [UInt8] {
        Array("event: update\ndata: ".utf8) + answer + Array("\n\n".utf8)
    }

    /// The problem document with which a stream ends.
    static func problem(_ document: [UInt8]) -> [UInt8] {
        Array("event: problem\ndata: ".utf8) + document + Array("\n\n".utf8)
    }

    /// What stays the same for as long as an answer does.
    package static func tag(of answer: [UInt8]) -> String { EntityTag.text(of: answer) }

    /// The headers of a stream; a proxy must hand on each event at once.
    package static let headers: [WebResponse.Field] = [
        ("content-type", Self.type), ("cache-control", "no-store"), ("x-accel-buffering", "no"),
    ]
}
