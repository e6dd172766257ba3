internal import BanderaValues

/// The JSON schemas of an OpenAPI document, with a validator for the keywords that ours uses.
///
/// It is stricter than a client: objects have no undeclared members, and enums no undeclared values.
struct APISchemas {
    private var byReference: [String: JSON] = [:]

    init(_ schemas: JSON) {
        for (name, schema) in schemas.members {
            // The second alternative of an extensible enum accepts any string.
            self.byReference["#/components/schemas/\(name)"] =
                name.hasPrefix("Extensible") ? schema["anyOf"][0] : schema
        }
    }

    /// The violations of a schema.
    ///
    /// Throws if it has an unknown keyword, format or reference.
    func problems(of json: JSON, _ schema: JSON, at path: String = "body") throws -> [String] {
        guard case .object(let keywords) = schema.value else {
            throw UnexpectedResult("the schema of \(path) is missing")
        }
        var problems: [String] = []
        for keyword in keywords {
            let argument = JSON(keyword.value)
            switch keyword.name {
            case "title", "description", "examples": break
            case "$ref":
                let target = self.byReference[argument.string] ?? .null
                problems += try self.problems(of: json, target, at: path)
            case "anyOf":
                let all = try argument.array.map { try self.problems(of: json, $0, at: path) }
                if !all.contains([]) { problems += all.joined() }
            case "items":
                for (index, item) in json.array.enumerated() {
                    problems += try self.problems(of: item, argument, at: "\(path)/\(index)")
                }
            case "properties":
                let declared = argument.members
                for (name, member) in json.members {
                    if let property = declared[name] {
                        problems += try self.problems(of: member, property, at: "\(path)/\(name)")
                    } else if schema["additionalProperties"] != true {
                        problems.append("\(path)/\(name) is not declared")
                    }
                }
            case "additionalProperties" where argument == true: break
            case "additionalProperties" where argument == false && schema["properties"] != .null:
                break
            case "required":
                guard case .object = json.value else { break }
                let missing = Set(argument.array.map(\.string)).subtracting(json.members.keys)
                problems += missing.map { "\(path)/\($0) is missing" }
            default:
                if try !json.satisfies(keyword.name, argument) {
                    let value = json.description.prefix(300)
                    problems.append("\(path): \(value) violates \(keyword.name) \(argument)")
                }
            }
        }
        return problems
    }
}

extension JSON {
    private var number: Double? { if case .number(let number) = self.value { number } else { nil } }

    private var typeName: String {
        switch self.value {
        case .null: "null"
        case .bool: "boolean"
        case .number: "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }

    /// Whether the value has the syntax of RFC 3339.
    ///
    /// `Timestamp` alone also accepts a date.
    private var isDateTime: Bool {
        let shape = String(self.string.map { $0.isNumber ? "0" : $0 })
        return shape.hasPrefix("0000-00-00T00:00:00")
            && ["Z", "+00:00", "-00:00"].contains(where: shape.hasSuffix)
            && (try? Timestamp(parsing: self.string)) != nil
    }

    /// Checks a keyword that has no schema in its argument.
    fileprivate func satisfies(_ keyword: String, _ argument: JSON) throws -> Bool {
        switch (keyword, argument.value) {
        case ("type", .array): try argument.array.contains { try self.satisfies(keyword, $0) }
        case ("type", .string("integer")): self.number.map { $0 == $0.rounded() } ?? false
        case ("type", .string(let name)): self.typeName == name
        case ("enum", .array(let values)): values.contains(self.value)
        case ("minimum", .number(let limit)): self.number ?? limit >= limit
        case ("maximum", .number(let limit)): self.number ?? limit <= limit
        case ("format", .string("int64")), ("format", .string("double")): true
        case ("format", .string("date-time")): self.typeName != "string" || self.isDateTime
        default: throw UnexpectedResult("APISchemas does not support \(keyword): \(argument)")
        }
    }
}
