package import Flags

/// The first event of an SDK's stream.
package struct StreamHello {
    package let event: [UInt8]

    /// - Parameters:
    ///   - stream: the id that acknowledgements name.
    ///   - expiresAt: the end of the token, if it has one.
    package init(
        stream: String,
        node: UInt64,
        region: String,
        heartbeat: StreamHeartbeat,
        expiresAt: Timestamp?
    ) {
        var bytes: [UInt8] = []
        ServerSentEvent.write(id: nil, name: "hello", to: &bytes) { json in
            json.beginObject()
            json.member("stream", stream)
            json.member("node", node)
            json.member("region", region)
            heartbeat.writeMembers(to: &json)
            if let expiresAt { json.member("expires_ms", expiresAt.milliseconds) }
            json.endObject()
        }
        self.event = bytes
    }
}

/// The event that tells an SDK the cluster's time, and whether the node's flags may be old.
package struct StreamHeartbeat {
    private let time: Timestamp
    private let isStale: Bool

    package init(time: Timestamp, isStale: Bool) {
        self.time = time
        self.isStale = isStale
    }

    package var event: [UInt8] {
        var bytes: [UInt8] = []
        ServerSentEvent.write(id: nil, name: "heartbeat", to: &bytes) { json in
            json.beginObject()
            self.writeMembers(to: &json)
            json.endObject()
        }
        return bytes
    }

    fileprivate func writeMembers(to json: inout JSONWriter) {
        json.member("time_ms", self.time.milliseconds)
        json.member("stale", self.isStale)
    }
}
