internal import BanderaClientProtocol
internal import BanderaCrypto
internal import Flags
internal import Service

/// Operations whose requests say something else than the contract's messages.
extension APIRoute {
    static let written: [APIRoute] = [
        .getEnvironment, .getProposal, .events, .eventsForContext, .restoreFlag, .createToken,
        .createPlatformToken,
        .getPlatformToken, .revokePlatformToken,
        .revokeCertificates, .correctTime, .reportUsage, .reportObservations, .acknowledge, .report,
    ]

    private static let getEnvironment = APIRoute(
        .get,
        [.word("environments"), .pair("environment")],
        body: .none,
        names: ["environment"]
    ) { reader throws(FlagsError) in
        let environment = try reader.environment("environment")
        return .read(
            TenancyRequest(organization: environment.organization, wantsCompanies: false),
            MethodCall.tenancy,
            only: "environments",
            item: environment.description
        )
    }

    private static let getProposal = APIRoute(
        .get,
        [.word("environments"), .pair("environment"), .word("proposals"), .name("id")],
        body: .none,
        names: ["environment", "id", "at_least"]
    ) { reader throws(FlagsError) in
        let id = try reader.revision("id")
        // The list begins with the newest proposal that is older than `after`.
        let request = ProposalsRequest(
            environment: try reader.environment("environment"),
            includeFinished: true,
            atLeast: try reader.revision("at_least"),
            after: Revision(id.rawValue &+ 1),
            limit: 1
        )
        return .read(request, MethodCall.proposals, only: "proposals", item: "\(id)")
    }

    private static let events = Self.events(.get, body: .none)
    /// The context in the body is in nobody's log.
    private static let eventsForContext = Self.events(.post, body: .members)

    private static func events(_ verb: Verb, body: Body) -> APIRoute {
        APIRoute(
            verb,
            [.word("environments"), .pair("environment"), .word("events")],
            body: body,
            names: ["environment", "from", "context", "signature"]
        ) { reader throws(FlagsError) in
            var request = WatchRequest(
                environment: try reader.environment("environment"),
                signature: try reader.text("signature", default: "")
            )
            // In a query it is a text.
            if let text = try? reader.textIfAny("context") {
                request.context = try EvaluationContext(json: text)
            } else {
                request.context = try reader.itemIfAny("context")
            }
            if let text = try reader.textIfAny("from") {
                guard let place = EventPlace(text) else {
                    throw FlagsError(
                        .invalidText,
                        "from must be a revision, or the id of an event",
                        member: "from"
                    )
                }
                request.continue(from: place)
            }
            return APICall(kind: .read(.watch(request)), packer: MessagePacker())
        }
    }

    /// What the flag was is in the records of the node.
    static let restoreFlag = APIRoute(
        .post,
        [
            .word("environments"), .pair("environment"), .word("flags"), .name("key"),
            .word("restore"),
        ],
        body: .members,
        names: ["environment", "key", "revision"]
    ) { reader throws(FlagsError) in
        let key = FlagKey(try reader.text("key"))
        return .change(
            .restoreFlag(
                try reader.environment("environment"),
                key,
                FlagDefinition(key: key),
                from: Revision(try reader.whole("revision"))
            )
        )
    }

    private static let createToken = APIRoute(
        .post,
        [.word("organizations"), .name("organization"), .word("tokens")],
        body: .members,
        names: Self.tokenNames
    ) { reader throws(FlagsError) in try Self.token(reader, of: try reader.text("organization")) }

    private static let createPlatformToken = APIRoute(
        .post,
        [.word("tokens")],
        body: .members,
        names: Self.tokenNames
    ) { reader throws(FlagsError) in try Self.token(reader, of: "") }

    private static let getPlatformToken = APIRoute(
        .get,
        [.word("tokens"), .name("id")],
        body: .none,
        names: ["id"]
    ) { reader throws(FlagsError) in
        let request = TenancyRequest(wantsCompanies: false, wantsAccess: true)
        return .read(request, MethodCall.tenancy, only: "tokens", item: try reader.text("id"))
    }

    private static let revokePlatformToken = APIRoute(
        .delete,
        [.word("tokens"), .name("id")],
        body: .none,
        names: ["id"]
    ) { reader throws(FlagsError) in .change(.revokeToken("", try reader.text("id"))) }

    private static let tokenNames = [
        "id", "organization", "environment", "role", "member", "expires_at", "context_key",
        "scopes",
    ]

    /// A token with a new secret, which the answer alone has.
    private static func token(
        _ reader: DocumentReader,
        of organization: String
    ) throws(FlagsError) -> APICall {
        let scopes = try reader.texts("scopes")
        let isImplied = try reader.textIfAny("role") == nil && !scopes.isEmpty
        let role: Role = try isImplied ? TokenScope.leastRole(for: scopes) : reader.choice("role")
        let secret = TokenSecret.random(for: role.rawValue)
        let token = AccessToken(
            id: try reader.text("id"),
            organization: organization,
            environment: try reader.text("environment", default: ""),
            role: role,
            member: try reader.text("member", default: ""),
            sha256: secret.sha256,
            expiresAt: try reader.momentIfAny("expires_at"),
            contextKey: try reader.text("context_key", default: ""),
            scopes: scopes
        )
        try token.validate()
        var call = APICall.change(.createToken(token))
        call.secret = secret.text
        return call
    }

    private static let revokeCertificates = APIRoute(
        .post,
        [.word("cluster"), .word("revocations")],
        body: .members,
        names: ["serial", "holder"]
    ) { reader throws(FlagsError) in
        let (serial, holder) = (try reader.textIfAny("serial"), try reader.textIfAny("holder"))
        guard let name = serial ?? holder, serial == nil || holder == nil else {
            throw FlagsError(
                .invalidDocument,
                "name the serial number of a certificate or the holder of several, not both"
            )
        }
        let selection: CertificateSelection = serial == nil ? .holder(name) : .serial(name)
        try selection.validate()
        return .change(.cluster(.revoke(selection)))
    }

    private static let correctTime = APIRoute(
        .post,
        [.word("cluster"), .word("time")],
        body: .none,
        names: []
    ) { _ throws(FlagsError) in .change(.cluster(.correctTime)) }
}
