/// The user or other subject that flags are evaluated for, as in OpenFeature.
///
/// A context has a targeting key, custom attributes, and four built-in fields that audiences use:
/// company, plan, role and region.
///
/// ```swift
/// var context = EvaluationContext("ana", ["plan": "PREMIUM", "seats": 40])
/// context["beta"] = true
/// ```
public struct EvaluationContext: Hashable, Sendable {
    /// The subject's identifier, such as a user ID, or an empty string if there is none.
    public var targetingKey: String
    /// The ID of the customer company, or an empty string if there is none.
    public var company: String
    /// The ID of the customer's plan, or an empty string if there is none.
    public var plan: String
    /// The subject's role, or an empty string if there is none.
    public var role: String
    /// The subject's region, or an empty string if there is none.
    public var region: String
    /// Sorted by name, names unique: rules look them up by halves.
    private(set) var sorted: [Value.Field] = []

    /// Creates a context with attributes in any order.
    ///
    /// An attribute with the name of a built-in field, such as `plan`, sets that field. A non-empty
    /// argument for the field takes precedence.
    public init(
        targetingKey: String,
        company: String = "",
        plan: String = "",
        role: String = "",
        region: String = "",
        attributes: [Value.Field] = []
    ) {
        self.targetingKey = targetingKey
        self.company = company
        self.plan = plan
        self.role = role
        self.region = region
        guard !attributes.isEmpty else { return }
        self.attributes = attributes
        if !targetingKey.isEmpty { self.targetingKey = targetingKey }
        if !company.isEmpty { self.company = company }
        if !plan.isEmpty { self.plan = plan }
        if !role.isEmpty { self.role = role }
        if !region.isEmpty { self.region = region }
    }

    /// The custom attributes that rules can match, sorted by name.
    ///
    /// You can add attributes in any order. If a name is duplicated, the last value wins. An
    /// attribute with the name of a built-in field, such as `plan`, sets that field instead.
    public var attributes: [Value.Field] {
        get { self.sorted }
        set {
            self.sorted = newValue.sortedByName()
            self.takeFields()
        }
    }

    /// The attribute named `name`; `nil` when there is none.
    public func attribute(_ name: String) -> Value? { self.sorted.value(named: name) }

    private mutating func takeFields() {
        guard self.sorted.contains(where: { Field($0.name) != nil }) else { return }
        let all = self.sorted
        self.sorted = []
        for attribute in all where !self.setField(attribute.name, attribute.value) {
            self.sorted.append(attribute)
        }
    }
}

extension EvaluationContext: CustomStringConvertible {
    /// The targeting key, the non-empty fields and the attributes.
    public var description: String {
        let fields = [
            ("company", self.company), ("plan", self.plan), ("role", self.role),
            ("region", self.region),
        ]
        let words =
            fields.filter { !$0.1.isEmpty }.map { "\($0.0): \($0.1)" }
            + self.sorted.map { "\($0.name): \($0.value)" }
        return "'\(self.targetingKey)' [\(words.joined(separator: ", "))]"
    }
}

extension EvaluationContext {
    /// Creates a context from a targeting key and a dictionary of attributes and fields, such as
    /// `plan`.
    ///
    /// Entries whose value is `nil` are omitted.
    public init(_ targetingKey: String, _ attributes: [String: any ContextValue] = [:]) {
        var fields: [Value.Field] = []
        for (name, value) in attributes where value.contextValue != .null {
            fields.append(Value.Field(name: name, value: value.contextValue))
        }
        self.init(targetingKey: targetingKey, attributes: fields)
    }

    /// Sets the field or attribute named `name`, or removes it if `value` is `nil`.
    public mutating func set(_ name: String, to value: some ContextValue) {
        let value = value.contextValue
        self[name] = value == .null ? nil : value
    }

    /// Accesses the field or attribute named `name`, which is `nil` if it is not set.
    public subscript(name: String) -> Value? {
        get {
            if let field = self.field(named: name), !field.isEmpty { return .string(field) }
            return self.attribute(name)
        }
        set {
            if self.setField(name, newValue ?? .null) { return }
            var rest = self.sorted.filter { $0.name != name }
            if let newValue { rest.append(Value.Field(name: name, value: newValue)) }
            self.sorted = rest.sortedByName()
        }
    }

    /// Returns this context merged with `other`, whose attributes and non-empty fields take
    /// precedence.
    public func merging(_ other: EvaluationContext) -> EvaluationContext {
        var merged = self
        if !other.targetingKey.isEmpty { merged.targetingKey = other.targetingKey }
        if !other.company.isEmpty { merged.company = other.company }
        if !other.plan.isEmpty { merged.plan = other.plan }
        if !other.role.isEmpty { merged.role = other.role }
        if !other.region.isEmpty { merged.region = other.region }
        if !other.sorted.isEmpty { merged.sorted = (self.sorted + other.sorted).sortedByName() }
        return merged
    }

    /// The names of the built-in fields, which are always strings.
    package static let fieldNames: Set = [
        Flag.targetingKeyName, "company", "plan", "role", "region",
    ]

    /// The text of a field; `nil` when `name` is none.
    private func field(named name: String) -> String? {
        switch Field(name) {
        case .targetingKey: self.targetingKey
        case .company: self.company
        case .plan: self.plan
        case .role: self.role
        case .region: self.region
        case nil: nil
        }
    }

    /// Sets a field to a text, or to the text of a number or Boolean; whether `name` is a field's and
    /// `value` can be one.
    private mutating func setField(_ name: String, _ value: Value) -> Bool {
        guard let field = Field(name) else { return false }
        let text: String
        switch value {
        case .null: text = ""
        case .string, .bool, .number: text = value.scalarText ?? ""
        case .array, .object: return false
        }
        switch field {
        case .targetingKey: self.targetingKey = text
        case .company: self.company = text
        case .plan: self.plan = text
        case .role: self.role = text
        case .region: self.region = text
        }
        return true
    }
}

/// The attributes that a context has properties for.
private enum Field {
    case targetingKey, company, plan, role, region

    init?(_ name: String) {
        switch name.utf8.count {
        case 4 where name.isSame(as: "plan"): self = .plan
        case 4 where name.isSame(as: "role"): self = .role
        case 6 where name.isSame(as: "region"): self = .region
        case 7 where name.isSame(as: "company"): self = .company
        case 12 where name.isSame(as: Flag.targetingKeyName): self = .targetingKey
        default: return nil
        }
    }
}
