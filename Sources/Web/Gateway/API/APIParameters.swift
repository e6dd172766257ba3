internal import BanderaClientProtocol
internal import Flags

/// Everything that a request says, wherever it stands.
struct APIParameters {
    private(set) var terms = ChangeTerms()
    private(set) var document: Value
    /// Whether the body is the response of a `GET`, perhaps edited, and has no list of IDs.
    private(set) var isReadWithoutIDs = false
    /// What is to be removed with all that it has.
    private var confirmed = ""
    /// As in `WriteRequest`.
    private var choosesClientSide = false
    private var writesFloats = false

    init(
        _ request: WebRequest,
        for route: APIRoute,
        _ variables: [Value.Field],
        _ present: () -> Value?
    ) throws(FlagsError) {
        var fields = variables
        func add(_ field: Value.Field) throws(FlagsError) {
            guard let known = fields.first(where: { $0.name == field.name }) else {
                fields.append(field)
                return
            }
            // A document that was read and is sent back names what the address names.
            guard known.value == field.value else {
                throw FlagsError(
                    .invalidDocument,
                    "\(field.name) is \(known.value) in the address, but \(field.value) elsewhere",
                    member: field.name
                )
            }
        }
        self.document = .null
        try Self.check(request.address.query.count, "parameters in the address")
        for parameter in request.address.query {
            if parameter.name == "tag" {
                try route.check(parameter)
                try add(Value.Field(name: "tag", value: try Self.tags(in: request.address)))
                continue
            }
            guard request.address.query.count(where: { $0.name == parameter.name }) == 1 else {
                throw FlagsError(
                    .invalidDocument,
                    "\(parameter.name) is in the address more than once",
                    member: parameter.name
                )
            }
            guard try !self.take(parameter, isChange: route.takesOptions) else { continue }
            try route.check(parameter)
            try add(Value.Field(name: parameter.name, value: try Self.value(of: parameter)))
        }
        self.terms.basedOn = try Self.basis(of: request)
        switch route.body {
        case .none: break
        case .members:
            guard !request.body.isEmpty else {
                // Nothing would mean that everything is to be as it is by default.
                guard route.names != nil else { throw Self.noBody }
                break
            }
            guard case .object(let members) = try route.value(request.body) else {
                throw FlagsError(.invalidDocument, "the body must be a JSON object")
            }
            try Self.check(members.count, "members in the body")
            for member in members { try add(try Self.member(member, of: route)) }
        case .member(let name):
            guard !request.body.isEmpty else { throw Self.noBody }
            var body = try route.value(request.body)
            if case .object(let members) = body, let names = route.names {
                try Self.check(members.count, "members in the body")
                self.choosesClientSide = members.contains {
                    $0.name == "client_side" && $0.value == .bool(true)
                }
                self.isReadWithoutIDs = body["revision"] != .null && body["included"] == .null
                let changes = route.verb == .patch ? try Self.changes(members, present) : members
                body = .object(try Self.contents(changes, variables, names))
                fields.removeAll { field in
                    !names.contains(field.name) && variables.contains { $0.name == field.name }
                }
            }
            self.writesFloats = body.writesFloats(in: request.body)
            try add(Value.Field(name: name, value: body))
        }
        // The platform stands where no organization is named.
        if route.verb == .get, route.names?.contains("organization") == true,
            !fields.contains(where: { $0.name == "organization" })
        {
            fields.append(Value.Field(name: "organization", value: .string("")))
        }
        self.document = .object(fields.sorted { $0.name < $1.name })
    }

    private static func check(_ count: Int, _ what: String) throws(FlagsError) {
        guard count > GatewayLimits.parametersMax else { return }
        throw FlagsError(
            .limitExceeded,
            "there are \(count) \(what), more than \(GatewayLimits.parametersMax)"
        )
    }

    /// The values of the parameter `tag`, which can be repeated, or list several with commas.
    private static func tags(in address: WebAddress) throws(FlagsError) -> Value {
        let tags = address.query.filter { $0.name == "tag" }
            .flatMap { $0.value.split(separator: ",") }
        try Self.check(tags.count, "tags")
        return .array(tags.map { .string(String($0)) })
    }

    /// A member of a body as the contract has it: there, a list of web origins is one text.
    private static func member(
        _ member: Value.Field,
        of route: APIRoute
    ) throws(FlagsError) -> Value.Field {
        if route.verb == .patch, member.value == .null { throw Self.notNull(member.name) }
        guard member.name == "web_origins", case .array = member.value else { return member }
        let origins = try DocumentReader(opening: .object([member]), "the body").texts(member.name)
        return Value.Field(name: member.name, value: .string(origins.joined(separator: " ")))
    }

    private static func notNull(_ name: String) -> FlagsError {
        FlagsError(
            .invalidDocument,
            "\(name) cannot be null: leave it out to keep it",
            member: name
        )
    }

    /// What a `PATCH` changes: a flag can be read, edited and sent back as a whole.
    private static func changes(
        _ members: [Value.Field],
        _ present: () -> Value?
    ) throws(FlagsError) -> [Value.Field] {
        for member in members
        where member.value == .null && !FlagPatch.isRemovable(member.name) {
            throw Self.notNull(member.name)
        }
        guard members.contains(where: { FlagPatch.isFixed($0.name) }),
            case .object(let fields)? = present()
        else { return members }
        return members.filter { !FlagPatch.isFixed($0.name) || !fields.contains($0) }
    }

    /// What a body says beyond the address, as it was read from there or made anew.
    ///
    /// What the address names and the request itself has no parameter for belongs to the body. Who changed the
    /// object when is passed over.
    private static func contents(
        _ members: [Value.Field],
        _ variables: [Value.Field],
        _ names: [String]
    ) throws(FlagsError) -> [Value.Field] {
        var contents = members.filter { !Self.recorded.contains($0.name) }
        for variable in variables {
            let known = contents.first { $0.name == variable.name }
            guard known == nil || known?.value == variable.value else {
                throw FlagsError(
                    .invalidDocument,
                    "\(variable.name) is \(variable.value) in the address, but another in the body",
                    member: variable.name
                )
            }
            if names.contains(variable.name) {
                contents.removeAll { $0.name == variable.name }
            } else if known == nil {
                contents.append(variable)
            }
        }
        return contents.sorted { $0.name < $1.name }
    }

    private static let recorded = [
        "created_at", "created_by", "created_revision", "revision", "updated_at", "updated_by",
    ]

    private static let noBody = FlagsError(
        .invalidDocument,
        "the request needs a body, a JSON object"
    )

    /// Reads the parameters, which must have no other names; `nil` leaves that to the document that they are.
    func reader(of names: [String]?) throws(FlagsError) -> DocumentReader {
        guard let names else { return try DocumentReader(opening: self.document, "the request") }
        return try DocumentReader(self.document, "the request", names)
    }

    private static func value(of parameter: WebAddress.Parameter) throws(FlagsError) -> Value {
        guard parameter.name != "metrics" else {
            return .array(parameter.value.split(separator: ",").map { .string(String($0)) })
        }
        let isSwitch = APIRoute.switches.contains(parameter.name)
        let others = [
            "dry_run", "proposal", "prune", "compare", "all", "compiled", "overwrite",
            "inclusive_coverage", "only",
        ]
        guard isSwitch || others.contains(parameter.name) else {
            return .string(parameter.value)
        }
        return .bool(try parameter.isOn())
    }

    /// The revision that `If-Match` names; the entity tag of a thing is its revision.
    private static func basis(of request: WebRequest) throws(FlagsError) -> Revision? {
        // The revision of what does not exist is 0.
        if request.verb == "PUT", request.header("if-none-match") == "*" { return .zero }
        guard let text = request.header("if-match"), text != "*" else { return nil }
        let tag = text.hasPrefix("W/") ? String(text.dropFirst(2)) : text
        guard let revision = UInt64(tag.filter { $0 != "\"" }) else {
            throw FlagsError(
                .invalidText,
                "If-Match must be the ETag or the revision of what is changed, such as \"123\""
            )
        }
        return Revision(revision)
    }
}

extension APIParameters {
    /// The write of a command on some terms, as the body has spelled it.
    func write(_ command: Command, on terms: ChangeTerms) -> WriteRequest {
        var write = WriteRequest(command, on: terms)
        (write.choosesClientSide, write.writesFloats) = (self.choosesClientSide, self.writesFloats)
        return write
    }

    /// Refuses a time for a request that would be carried out at once.
    func checkTime(of call: APICall) throws(FlagsError) {
        guard !self.terms.at.isEmpty else { return }
        if case .change(let command) = call.kind, ChangePart(command).isAllowed { return }
        throw FlagsError(.invalidDocument, "this request cannot be scheduled", member: "at")
    }

    /// Requires the name of an organization or environment that is removed with all that it has.
    ///
    /// Many clients shorten `…/production/flags/..` to the address of the environment.
    func checkConfirmation(of call: APICall) throws(FlagsError) {
        guard case .change(.tenancy(let command)) = call.kind, !self.terms.isDryRun else { return }
        let name: String
        switch command.kind {
        case .removeOrganization(let id): name = id
        case .removeEnvironment(let id): name = id.description
        default: return
        }
        guard self.confirmed != name else { return }
        throw FlagsError(
            .invalidDocument,
            "this removes \(name) with everything in it: confirm it with the parameter confirm=\(name)",
            member: "confirm"
        )
    }

    /// Takes a parameter that says how a change is made; whether it is one.
    private mutating func take(
        _ parameter: WebAddress.Parameter,
        isChange: Bool
    ) throws(FlagsError) -> Bool {
        guard isChange else { return false }
        switch parameter.name {
        case "reason": self.terms.reason = parameter.value
        case "at": self.terms.at = try ChangeTerms.checkedTime(parameter.value)
        case "confirm": self.confirmed = parameter.value
        case "dry_run": self.terms.isDryRun = try parameter.isOn()
        case "proposal": self.terms.isProposal = try parameter.isOn()
        default: return false
        }
        return true
    }
}

extension WebAddress.Parameter {
    /// Whether a switch is on: `?dry_run` says it, too.
    fileprivate func isOn() throws(FlagsError) -> Bool {
        switch self.value.lowercased() {
        case "", "true", "1", "yes": return true
        case "false", "0", "no": return false
        default:
            throw FlagsError(
                .invalidDocument,
                "\(self.name) must be true or false",
                member: self.name
            )
        }
    }
}
