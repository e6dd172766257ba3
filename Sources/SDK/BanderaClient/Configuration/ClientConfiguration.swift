package import BanderaTransport
public import Flags
public import Logging
package import NIOPosix

/// The settings of a ``BanderaClient``, such as endpoints, home region, environment and
/// credentials.
public struct ClientConfiguration: Sendable {
    /// The credentials that authenticate a client.
    ///
    /// Paths refer to PEM files. The client reloads the files when they change.
    public enum Credentials: Hashable, Sendable {
        /// Mutual TLS.
        case certificate(authority: String, certificate: String, key: String)
        /// A bearer token, sent over TLS with server authentication only.
        ///
        /// To rotate the token at run time, use ``ClientConfiguration/tokenSource``.
        case token(String, authority: String)
    }

    /// The nodes to contact first, nearest first.
    ///
    /// The client discovers the other nodes after its first connection.
    public var endpoints: [Endpoint]
    /// The home region, whose nodes the client prefers.
    ///
    /// An empty string means no preference.
    public var region: String
    /// The environment whose flags the client evaluates.
    public var environment: EnvironmentID
    /// The credentials that authenticate the client.
    public var credentials: Credentials
    /// The source of a token that is rotated at run time.
    ///
    /// The client reads the token for each connection. It overrides the token in ``credentials``.
    public var tokenSource: TokenSource?
    /// The expected name of the cluster.
    ///
    /// An empty string accepts any cluster whose certificates the certificate authority signed.
    public var cluster: String
    /// The HTTP proxy for connections to nodes, or `nil` to connect directly.
    public var proxy: HTTPProxy?
    /// The path of the file that caches the last ruleset, so the client can start without the
    /// cluster.
    ///
    /// `nil` disables the file.
    public var lastKnownGoodPath: String?
    /// The context of a single-user client, such as an app or a browser with a client SDK
    /// credential.
    ///
    /// A single-user client receives values instead of rules. The node evaluates flags for this
    /// context and pushes each value that changes. Every evaluation returns these values. To change
    /// the context, call ``BanderaClient/setContext(_:timeout:)``.
    ///
    /// On servers, leave this `nil`. The client then holds the rules and evaluates any context.
    public var context: EvaluationContext?
    /// The signature of ``context``, for tokens that require one.
    ///
    /// Your application server creates it with ``ContextSigner``.
    public var contextSignature = ""
    /// Default context values, such as this server's region.
    ///
    /// Values in an evaluation's own context take precedence.
    public var contextDefaults: EvaluationContext?
    /// Whether evaluations and events are counted and reported.
    public var usage: UsageReporting
    /// A callback that receives each custom event, on the thread that tracks the event.
    public var onTrack: (@Sendable (TrackedEvent) -> Void)?
    /// The hooks that run around every evaluation.
    public var hooks: [any EvaluationHook]
    /// The client's timeouts, intervals and delays.
    public var timing: ClientTiming
    /// The logger for connection events and errors.
    public var logger = Logger(label: "bandera.client")
    /// The name of this application in the list of subscribers; by default, that of its token or certificate.
    public var application = ""
    /// `nil` draws one for each client.
    package var subscriberID: String?
    /// Where flags come from.
    var source = Source.cluster
    /// Which environment of a file.
    var fileEnvironment: EnvironmentID?
    /// Looks up the hosts of `endpoints`; `nil` asks the system.
    package var resolver: (any Resolver & Sendable)?
    /// Replaces sockets; the client then also reads and writes its files without other threads.
    package var connector: Connector?

    /// Where flags come from.
    enum Source: Hashable, Sendable {
        case cluster
        /// A file, which is read again when it changes.
        case file(String)
        /// What the last-known-good file has.
        case nothing
    }

    /// Creates a configuration for connecting to a cluster.
    public init(
        endpoints: [Endpoint],
        region: String = "",
        environment: EnvironmentID,
        credentials: Credentials,
        cluster: String = "",
        lastKnownGoodPath: String? = nil,
        context: EvaluationContext? = nil,
        usage: UsageReporting = .standard,
        hooks: [any EvaluationHook] = [],
        timing: ClientTiming = ClientTiming()
    ) {
        self.endpoints = endpoints
        self.region = region
        self.environment = environment
        self.credentials = credentials
        self.cluster = cluster
        self.lastKnownGoodPath = lastKnownGoodPath
        self.context = context
        self.usage = usage
        self.hooks = hooks
        self.timing = timing
    }

    /// Creates a configuration that reads flags from a JSON file, for development.
    ///
    /// The client reloads the file when it changes. It does not connect to a cluster or count
    /// usage.
    ///
    /// If the file is an export of several environments, `environment` selects one.
    public static func file(
        _ path: String,
        environment: EnvironmentID? = nil
    ) -> ClientConfiguration {
        var configuration = ClientConfiguration.unconnected
        configuration.environment = environment ?? "local/file"
        configuration.fileEnvironment = environment
        configuration.source = .file(path)
        return configuration
    }

    /// Creates a configuration that reads flags only from the last-known-good file.
    ///
    /// Without that file, evaluations return the caller's default value. The client opens no
    /// connection and does not count usage.
    public static func offline(
        environment: EnvironmentID = "local/offline",
        lastKnownGoodPath: String? = nil
    ) -> ClientConfiguration {
        var configuration = ClientConfiguration.unconnected
        configuration.environment = environment
        configuration.lastKnownGoodPath = lastKnownGoodPath
        return configuration
    }

    private static var unconnected: ClientConfiguration {
        var configuration = ClientConfiguration(
            endpoints: [],
            environment: "local/file",
            credentials: .token("", authority: ""),
            usage: .off
        )
        configuration.source = .nothing
        return configuration
    }
}

extension ClientConfiguration: CustomStringConvertible, CustomReflectable {
    /// A summary of the flag source and the environment that never includes a token.
    public var description: String {
        switch self.source {
        case .file(let path): return "flags from the file \(path)"
        case .nothing: return "\(self.environment), offline"
        case .cluster:
            let endpoints = self.endpoints.map(\.description).joined(separator: ", ")
            return "\(self.environment) at \(endpoints) with \(self.credentials)"
        }
    }

    /// A mirror that omits secrets.
    public var customMirror: Mirror {
        Mirror(self, children: ["description": self.description], displayStyle: .struct)
    }
}

extension ClientConfiguration.Credentials: CustomStringConvertible, CustomReflectable {
    /// The kind of credentials and the certificate's path, but never the token.
    public var description: String {
        switch self {
        case .certificate(_, let certificate, _): "the certificate \(certificate)"
        case .token: "a token"
        }
    }

    /// A mirror that omits the token.
    public var customMirror: Mirror {
        Mirror(self, children: ["description": self.description], displayStyle: .enum)
    }
}
