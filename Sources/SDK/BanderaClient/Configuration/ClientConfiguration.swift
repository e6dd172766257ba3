public import Flags
public import Logging
package import NIOPosix

/// What a ``BanderaClient`` needs to know: where the nodes are, where home is, whose flags, and how
/// it proves who it is.
public struct ClientConfiguration: Sendable {
    /// How the client proves who it is.
    ///
    /// Paths name PEM files, which are read again when they change.
    public enum Credentials: Hashable, Sendable {
        /// Mutual TLS.
        case certificate(authority: String, certificate: String, key: String)
        /// TLS that verifies the server only, and a bearer token.
        ///
        /// For a token that changes while the program runs, see ``ClientConfiguration/tokenSource``.
        case token(String, authority: String)
    }

    /// Nodes to begin with, nearest first.
    ///
    /// The topology adds the others after the first connection.
    public var endpoints: [Endpoint]
    /// The region whose nodes are preferred.
    ///
    /// Empty means none is home.
    public var region: String
    /// Whose flags are evaluated.
    public var environment: EnvironmentID
    /// How the client proves who it is.
    public var credentials: Credentials
    /// Where the token comes from, when it is renewed while the program runs; asked at each connection.
    ///
    /// It takes the place of the one in ``credentials``.
    public var tokenSource: TokenSource?
    /// The cluster's name.
    ///
    /// Empty accepts whichever cluster the certificate authority vouches for.
    public var cluster: String
    /// The proxy through which nodes are reached.
    public var proxy: HTTPProxy?
    /// Where the last ruleset that was received is kept for a start without the cluster.
    ///
    /// `nil` keeps none.
    public var lastKnownGoodPath: String?
    /// Who this client is, when it is only ever one: an app or a browser with the credential of a
    /// client SDK, which is not given rules but values.
    ///
    /// The node evaluates for this context and pushes a value when it changes; the client answers
    /// every evaluation with these values. Change it with ``BanderaClient/setContext(_:timeout:)``.
    /// `nil`, for servers, keeps the rules here and evaluates for any context.
    public var context: EvaluationContext?
    /// The application server's signature of ``context``, for a token that requires one: see
    /// ``ContextSigner``.
    public var contextSignature = ""
    /// What evaluations are for where their own context does not say it, such as this server's region.
    public var contextDefaults: EvaluationContext?
    /// Whether evaluations and events are counted and reported.
    public var usage: UsageReporting
    /// Takes the events that the program has named, on the thread that tracks them.
    public var onTrack: (@Sendable (TrackedEvent) -> Void)?
    /// What runs around every evaluation.
    public var hooks: [any EvaluationHook]
    /// How long things may take.
    public var timing: ClientTiming
    /// Where connections and errors are logged.
    public var logger = Logger(label: "bandera.client")
    /// Where flags come from.
    var source = Source.cluster
    /// Which environment of a file.
    var fileEnvironment: EnvironmentID?
    /// Looks up the hosts of `endpoints`; `nil` asks the system.
    package var resolver: (any Resolver & Sendable)?

    /// Where flags come from.
    enum Source: Hashable, Sendable {
        case cluster
        /// A file, which is read again when it changes.
        case file(String)
        /// What the last-known-good file has.
        case nothing
    }

    /// A configuration with the default timing and no last-known-good file.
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

    /// Flags from a JSON file instead of a cluster, for development.
    ///
    /// The file is read again when it changes. Nothing is counted.
    ///
    /// Of an export with several environments, `environment` names the one to use.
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

    /// Flags from the last-known-good file alone, or none: evaluations give the callers' defaults.
    ///
    /// Nothing is counted, and no connection is opened.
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
    /// Where the client connects to, for which environment; never a token.
    public var description: String {
        switch self.source {
        case .file(let path): return "flags from the file \(path)"
        case .nothing: return "\(self.environment), offline"
        case .cluster:
            let endpoints = self.endpoints.map(\.description).joined(separator: ", ")
            return "\(self.environment) at \(endpoints) with \(self.credentials)"
        }
    }

    /// What can be shown to anybody.
    public var customMirror: Mirror {
        Mirror(self, children: ["description": self.description], displayStyle: .struct)
    }
}

extension ClientConfiguration.Credentials: CustomStringConvertible, CustomReflectable {
    /// The kind of credentials and their files; never the token.
    public var description: String {
        switch self {
        case .certificate(_, let certificate, _): "the certificate \(certificate)"
        case .token: "a token"
        }
    }

    /// What can be shown to anybody.
    public var customMirror: Mirror {
        Mirror(self, children: ["description": self.description], displayStyle: .enum)
    }
}
