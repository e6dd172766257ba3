package import NIOCore

/// Every bound of the gateway, in one place.
package enum GatewayLimits {
    /// Connections that one node serves at once.
    package static let connectionsMax = 50_000
    /// How much a request may have: a flag has at most 256 KiB, a segment some more.
    package static let bodyBytesMax = 4 << 20
    /// Bytes and units of a batch of observations.
    static let batchBytesMax = 1 << 20
    static let unitsMax = 5_000
    /// Bytes of a text that identifies a report.
    static let reportIDBytesMax = 128
    /// Rows of a usage report, each count of a row, and one latency (an hour).
    static let usageRowsMax = 500
    static let usageCountMax: UInt64 = 1_000_000
    static let latencyMicrosecondsMax: UInt64 = 3_600_000_000
    /// Parameters of an address of the API, and members of a body, which are looked for one by one.
    static let parametersMax = 64
    /// The method, the address and all headers.
    static let headBytesMax = 64 << 10
    static let headerFieldsMax = 100
    /// How much an answer may have.
    package static let answerBytesMax = 16 << 20
    /// How long the head of a connection's first request may take, and the pause after an answer.
    static let headTimeout = TimeAmount.seconds(15)
    static let keepAliveTimeout = TimeAmount.seconds(75)
    /// How long a connection is idle before a new one may replace it in a full listener.
    static let spareTimeout = TimeAmount.seconds(2)
    /// How long an SDK's standby connection stays open without a request.
    static let standbySeconds: Int64 = 300
    /// What a client must take of a long answer.
    static let sentBytesPerSecondMin = 32 << 10
    /// How long a request may take to arrive, so that nobody holds a connection with a byte a second.
    static let receiveTimeout = TimeAmount.seconds(30)
    /// How long a node works on an answer.
    static let answerTimeout = TimeAmount.seconds(30)
    /// How long the rest of a refused request is dropped before the connection closes.
    static let lingerTimeout = TimeAmount.seconds(2)
    /// How often timeouts are looked at.
    static let tickInterval = TimeAmount.seconds(1)
    /// Bytes that wait for a slow reader until it is sent no more.
    static let outboundBytesMax = 256 << 10
    /// The buffers for responses that an event loop keeps, and the size of each.
    static let buffersMax = 64
    static let bufferBytesMax = 64 << 10
    /// A shorter frame is sent without compression, which would only delay it.
    static let compressedBytesMin = 2 << 10
    /// A shorter answer is sent without compression.
    static let compressedAnswerBytesMin = 8 << 10
    /// An event loop compresses no longer answer, because other requests would wait.
    static let compressedOnLoopBytesMax = 256 << 10
    /// How long an SDK's stream is quiet before a heartbeat: at least, and by how much longer at most.
    static let quietMin = TimeAmount.seconds(2)
    static let quietJitter = TimeAmount.milliseconds(750)
    /// How often a busy stream has a heartbeat, for the cluster's time.
    static let timeInterval = TimeAmount.seconds(30)
    /// How often a stale stream looks whether the node has caught up.
    static let staleInterval = TimeAmount.milliseconds(100)
    /// Bytes of the header `Bandera-SDK`; a longer one is ignored.
    static let sdkNameBytesMax = 64
    /// What a browser keeps of a request ID, and what is accepted from a client.
    static let requestIDBytesMax = 64
    /// Followed answers of one event loop, and of one organization there; the same for live pages.
    static let followedAnswersMax = 2_000
    static let followedAnswersPerOrganizationMax = 200
    /// How long a client waits after an event loop had no room for its followed answer.
    static let followRetryMilliseconds: UInt32 = 1_000
    /// How often followed answers are checked.
    static let followInterval = TimeAmount.milliseconds(50)
    /// How long a followed answer may take; after this time it is also repeated if the state is the same.
    static let followTimeout = TimeAmount.seconds(2)
    /// How often a followed answer that does not change sends a heartbeat.
    static let heartbeatInterval = TimeAmount.seconds(10)
    /// Streams of an HTTP/2 connection; further ones are refused.
    static let streamsMax = 1_000
    /// The bodies of an HTTP/2 connection, without gRPC: of unanswered requests, and of unread responses.
    static let requestBodies = (smallBytesMax: 32 << 10, totalBytesMax: 32 << 20)
    static let responseBodies = (smallBytesMax: 256 << 10, totalBytesMax: 256 << 20)
    /// The time in which the next two are counted for a connection.
    static let floodWindow = TimeAmount.seconds(5)
    /// Each cancelled or expired call of gRPC is a reset.
    static let resetsMax = 5_000
    /// Pings, settings and the like; clients of gRPC ping once per round trip to measure bandwidth.
    static let controlFramesMax = 250_000
    /// How long the client of an HTTP/2 connection is quiet before a ping, and how long the answer may take.
    static let pingInterval = TimeAmount.seconds(45)
    /// A request of gRPC, as in the binary protocol; one that is kept before its caller is known.
    static let messageBytesMax = 1 << 20
    static let anonymousMessageBytesMax = 16 << 10
    /// The largest response that clients of gRPC take by default.
    static let responseBytesDefault = 4 << 20
    /// Incomplete requests and unread responses of gRPC on one connection.
    static let connectionReceivedBytesMax = 16 << 20
    static let connectionUnsentBytesMax = 32 << 20
    /// Requests of one organization that run in tasks, on one event loop.
    static let tasksPerOrganizationMax = 64
    /// How long a task waits for one call.
    package static let taskCallTimeout = TimeAmount.seconds(10)
}
