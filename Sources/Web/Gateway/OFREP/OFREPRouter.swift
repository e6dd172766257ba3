package import BanderaClientProtocol
package import BanderaWire
package import Flags
package import Service

/// Reads requests of the OpenFeature Remote Evaluation Protocol, version 0.3.
package enum OFREPRouter {
    /// Where all addresses of the protocol begin.
    package static let root = ["ofrep", "v1"]

    /// Names the environment for tokens that are good for several.
    private static let environmentHeader = "bandera-environment"

    private static let flags = root + ["evaluate", "flags"]

    /// Where clients are told of changes.
    package static let events = root + ["events"]

    /// Whether an address can have a ticket in it.
    package static func fits(_ ticket: String) -> Bool {
        ticket.utf8.count <= WebAddress.bytesMax - 256
    }

    /// The ticket in the address of an event stream; `nil` for another address.
    package static func ticket(in request: WebRequest) -> String? {
        let path = request.address.path
        guard path.count == self.events.count + 1, path.starts(with: self.events) else {
            return nil
        }
        return path.last
    }

    /// Reads a request.
    ///
    /// - Parameter authority: that of the token, which mostly says the environment.
    package static func read(
        _ request: WebRequest,
        by authority: Authority
    ) throws(Status) -> OFREPRequest {
        let path = request.address.path
        guard path.starts(with: self.flags), path.count <= self.flags.count + 1 else {
            throw Status(code: .notFound, message: "there is no such address in OFREP 0.3")
        }
        guard request.verb == "POST" else {
            throw .notAllowed(["POST"])
        }
        return OFREPRequest(
            environment: try self.environment(of: request, authority),
            context: try self.context(in: request.body),
            signature: request.header("bandera-context-signature") ?? "",
            key: path.count > self.flags.count ? path.last : nil
        )
    }

    /// The environment of the token, or the one that a header names.
    static func environment(
        of request: WebRequest,
        _ authority: Authority
    ) throws(Status) -> EnvironmentID {
        if let named = request.header(self.environmentHeader) {
            let parts = named.split(separator: "/", omittingEmptySubsequences: false)
            if parts.count == 2 {
                return EnvironmentID(
                    organization: String(parts[0]),
                    environment: String(parts[1])
                )
            }
        } else if !authority.environment.isEmpty {
            return EnvironmentID(
                organization: authority.organization,
                environment: authority.environment
            )
        }
        throw Status(
            code: .invalidArgument,
            message: "this token is good for several environments: name one in the header "
                + "Bandera-Environment, such as acme/production"
        )
    }

    private static func context(in body: [UInt8]) throws(Status) -> EvaluationContext {
        guard !body.isEmpty else { return EvaluationContext(targetingKey: "") }
        let document: Value
        do throws(FlagsError) {
            document = try JSONReader.context(SavedText.unvalidatedUTF8(body), within: .context)
        } catch {
            throw .badContext(.parseError, error.message)
        }
        // Clients without a context send `{}`.
        guard case .object(let fields) = document else {
            throw .badContext(.parseError, "the body must be an object with a context")
        }
        guard let context = fields.value(named: "context"), context != .null else {
            guard fields.value(named: Flag.targetingKeyName) == nil else {
                throw .badContext(
                    .invalidContext,
                    "the context must be the member context of the body"
                )
            }
            return EvaluationContext(targetingKey: "")
        }
        do throws(FlagsError) {
            return try EvaluationContext(document: context)
        } catch {
            throw .badContext(.invalidContext, error.message)
        }
    }
}

/// An evaluation of one flag or of all.
package struct OFREPRequest {
    package let environment: EnvironmentID
    private let context: EvaluationContext
    package let signature: String
    /// `nil` for all flags.
    private let key: String?

    init(environment: EnvironmentID, context: EvaluationContext, signature: String, key: String?) {
        self.environment = environment
        self.context = context
        self.signature = signature
        self.key = key
    }

    /// The method that answers it.
    package var call: MethodCall {
        guard let key else {
            return .evaluateAll(
                EvaluateAllRequest(
                    environment: self.environment,
                    context: self.context,
                    signature: self.signature
                )
            )
        }
        return .evaluate(
            EvaluateRequest(
                environment: self.environment,
                key: FlagKey(key),
                context: self.context,
                signature: self.signature
            )
        )
    }

    /// What writes the answer.
    ///
    /// - Parameters:
    ///   - prefix: what links start with.
    ///   - makeTicket: for a stream of changes for the context; `nil` offers none.
    package func packer(
        prefix: String = "",
        _ makeTicket: (EvaluationContext) -> SealedTicket?
    ) -> any AnswerPacker {
        guard let key else { return BulkPacker(ticket: makeTicket(self.context), prefix: prefix) }
        return SinglePacker(key: key)
    }
}

/// What the protocol calls a request that cannot be evaluated.
enum OFREPErrorCode: String {
    case parseError = "PARSE_ERROR"
    case invalidContext = "INVALID_CONTEXT"
    case targetingKeyMissing = "TARGETING_KEY_MISSING"
    case flagNotFound = "FLAG_NOT_FOUND"
    case general = "GENERAL"

    init(_ code: EvaluationErrorCode) {
        switch code {
        case .flagNotFound: self = .flagNotFound
        case .targetingKeyMissing: self = .targetingKeyMissing
        case .invalidContext: self = .invalidContext
        case .typeMismatch, .providerNotReady, .general: self = .general
        }
    }
}

extension Status {
    fileprivate static func badContext(_ code: OFREPErrorCode, _ message: String) -> Status {
        Status(
            code: .invalidArgument,
            message: message,
            detail: ErrorDetail(reason: ErrorReason(rawValue: code.rawValue))
        )
    }
}
