package import BanderaClientProtocol
internal import Flags

extension WriteRequest {
    /// Reads the member `changes`, each with the parser of its single write.
    static func parts(in reader: DocumentReader) throws(FlagsError) -> [WriteRequest] {
        let (organization, changes) = (
            try reader.text("organization"), try reader.values("changes")
        )
        guard !changes.isEmpty else {
            throw FlagsError(.invalidDocument, "changes must list at least one", member: "changes")
        }
        var writes: [WriteRequest] = []
        for (index, change) in changes.enumerated() {
            do throws(FlagsError) {
                writes.append(try WriteRequest(part: change, of: organization))
            } catch {
                let message = "change \(index + 1) of \(changes.count): \(error.message)"
                throw FlagsError(error.code, .verbatim(message), member: "changes")
            }
        }
        return writes
    }

    private init(part: Value, of organization: String) throws(FlagsError) {
        let reader = try DocumentReader(opening: part, "the change")
        let operation = try reader.text("operation")
        guard let route = APIRoute.parts[operation], case .object(var members) = part,
            let address = WebAddress("/")
        else {
            let known = APIRoute.parts.keys.sorted().joined(separator: ", ")
            throw FlagsError(.invalidDocument, "operation must be one of: \(known)")
        }
        var variables: [Value.Field] = []
        for name in route.variables {
            let isImplied = name == "organization" && !reader.has(name)
            let text = isImplied ? organization : try reader.text(name)
            variables.append(Value.Field(name: name, value: .string(text)))
        }
        let taken = ["operation", "based_on"] + route.variables
        members.removeAll { taken.contains($0.name) }
        if route.body == .none { variables += members }
        let body = Array(Value.object(members).json.utf8)
        let request = WebRequest(verb: route.verb.rawValue, address: address, body: body)
        let (call, parameters): (APICall, APIParameters)
        do throws(FlagsError) {
            parameters = try APIParameters(request, for: route, variables) { nil }
            call = try route.read(parameters.reader(of: route.names))
        } catch {
            throw FlagsError(error.code, .verbatim(route.message(of: error)))
        }
        guard case .change(let command) = call.kind else {
            preconditionFailure("\(operation) is no write")
        }
        self = parameters.write(command, on: parameters.terms)
        if reader.has("based_on") { self.basedOn = try reader.revision("based_on") }
    }
}

extension ChangeRequest {
    /// The positions of the changes whose variations are spelled as floats, which a parsed number no longer shows.
    ///
    /// - Parameter path: the members that lead to the object with `changes`.
    package static func floatParts(in json: [UInt8], at path: [String] = []) -> [Int] {
        func member(_ value: Value?, _ name: String) -> Value? {
            if case .object(let fields) = value { fields.value(named: name) } else { nil }
        }
        let spellings = try? JSONReader.spellings(SavedText.utf8(json) ?? [])
        guard case .array(let changes) = (path + ["changes"]).reduce(spellings, member) else {
            return []
        }
        return changes.indices.filter { index in
            guard case .array(let variations) = member(changes[index], "variations") else {
                return false
            }
            return variations.contains { Value.isFloat(member($0, "value")?.description ?? "") }
        }
    }

    /// Notes that the changes at these positions write floats, if their values are numbers.
    package mutating func markFloats(at positions: [Int]) {
        for index in positions where index < self.changes.count {
            let variations: [Variation]? =
                switch self.changes[index].command {
                case .createFlag(_, let flag): flag.variations
                case .updateFlag(_, _, let patch): patch.variations
                default: nil
                }
            self.changes[index].writesFloats = variations?.first?.value.kind == .number
        }
    }
}
