internal import Flags
internal import Gateway

/// An operation of the HTTP API that `proto/` offers to coding assistants.
struct Tool: Sendable {
    /// The entry in `tools/list`: name, description, schema and annotations.
    let listing: Value
    /// The member of a list's item after which the next page begins; empty without pages.
    let place: String
    private let verb: String
    private let path: [Substring]
    /// Boolean parameters that are always true.
    private let switches: [String]

    init(verb: String, path: String, switches: [String], place: String, listing: String) {
        guard let listing = try? JSONReader.value(listing) else {
            preconditionFailure("the generated tool of \(path) is not JSON")
        }
        self.listing = listing
        self.place = place
        self.verb = verb
        self.path = path.split(separator: "/")
        self.switches = switches
    }

    var isReadOnly: Bool { self.listing["annotations"]["readOnlyHint"] == true }

    /// The arguments with `key`, as most tools call a flag, renamed for a tool that calls it `flag`.
    func namingFlag(in arguments: Value) -> Value {
        guard self.path.contains("{flag}"), arguments["flag"] == .null, arguments["key"] != .null
        else { return arguments }
        return arguments.keeping { $0 != "key" }.setting("flag", to: arguments["key"])
    }

    /// The arguments with the caller's own organization, if the tool needs one and they name none.
    func naming(_ organization: String, in arguments: Value) -> Value {
        guard self.path.contains("{organization}"), !organization.isEmpty,
            case .object = arguments, arguments["organization"] == .null
        else { return arguments }
        return arguments.setting("organization", to: .string(organization))
    }

    /// Opens the arguments; rejects those that the schema does not have.
    func reader(of arguments: Value) throws(FlagsError) -> DocumentReader {
        let names = self.listing["inputSchema"]["properties"].objectFields.map(\.name)
        return try DocumentReader(arguments, "the input", names)
    }

    /// The request of the HTTP API with these arguments, so that both share one parser.
    func request(with arguments: Value) throws(FlagsError) -> WebRequest {
        let reader = try self.reader(of: arguments)
        try self.checkOperations(in: arguments)
        var rest = self.switches.reduce(arguments) { $0.setting($1, to: true) }
        var parts = APIRouter.root
        for part in self.path {
            guard part.hasPrefix("{") else {
                parts.append(String(part))
                continue
            }
            let name = String(part.dropFirst().dropLast())
            parts += try Self.parts(for: name, from: reader)
            rest = rest.keeping { $0 != name }
        }
        var target = "/" + parts.map { WebAddress.encode($0) }.joined(separator: "/")
        // A file is the whole body.
        let file = try reader.textIfAny("file")
        rest = rest.keeping { $0 != "file" }
        let hasBody = self.verb != "GET" && file == nil
        let given = rest.objectFields.filter { $0.value != .null }
        if !hasBody, !given.isEmpty {
            // A list is a parameter that is repeated.
            let query = given.flatMap { field in
                (field.value.arrayItems ?? [field.value]).map { (field.name, $0.description) }
            }
            target += "?" + WebAddress.encode(query: query)
        }
        guard let address = WebAddress(target) else {
            throw FlagsError(.invalidText, "an argument is too long or has invalid characters")
        }
        return WebRequest(
            verb: self.verb,
            address: address,
            body: Array((hasBody ? rest.json : file ?? "").utf8)
        )
    }

    /// Rejects the changes that the HTTP API takes but the schema does not offer.
    private func checkOperations(in arguments: Value) throws(FlagsError) {
        let change = self.listing["inputSchema"]["properties"]["changes"]["items"]
        guard let allowed = change["properties"]["operation"]["enum"].arrayItems,
            let changes = arguments["changes"].arrayItems,
            let index = changes.firstIndex(where: { !allowed.contains($0["operation"]) })
        else { return }
        let known = allowed.map(\.description).joined(separator: ", ")
        throw FlagsError(
            .invalidDocument,
            "change \(index + 1) of \(changes.count): operation must be one of: \(known)"
        )
    }

    private static func parts(
        for name: String,
        from reader: DocumentReader
    ) throws(FlagsError) -> [String] {
        let text = try reader.text(name)
        // An empty part would name another operation.
        guard !text.isEmpty else { throw FlagsError(.invalidText, "\(name) must not be empty") }
        guard name == "environment" else { return [text] }
        let id = try EnvironmentID(parsing: text)
        return [id.organization, id.environment]
    }
}
