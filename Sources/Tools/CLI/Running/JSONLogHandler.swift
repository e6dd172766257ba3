internal import Flags
internal import Logging

/// Writes each log event to standard error as one line of JSON.
struct JSONLogHandler: LogHandler {
    var logLevel = Logger.Level.notice
    var metadata = Logger.Metadata()

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { self.metadata[key] }
        set { self.metadata[key] = newValue }
    }

    func log(event: LogEvent) {
        var fields = self.metadata.merging(event.metadata ?? [:]) { $1 }
        if let error = event.error { fields["error"] = "\(error)" }
        var json = JSONWriter()
        json.beginObject()
        json.member("time", SystemClock.now.rfc3339)
        json.member("level", event.level.rawValue)
        json.member("message", event.message.description)
        for (name, value) in fields.sorted(by: { $0.key < $1.key }) {
            json.name(name)
            if case .stringConvertible(let number as any BinaryInteger) = value {
                json.integer(number)
            } else {
                json.string(value.description)
            }
        }
        json.endObject()
        LogOutput().write(json.text + "\n")
    }
}
