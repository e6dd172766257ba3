/// Who is asking, as in OpenFeature, with the four fields that audiences name.
///
/// ```swift
/// var context = EvaluationContext("ana", ["plan": "PREMIUM", "seats": 40])
/// context["beta"] = true
/// ```
public struct EvaluationContext: Hashable, Sendable {
    /// Identifies the unit, for example a user id; empty when there is none.
    public var targetingKey: String
    /// The id of the customer; empty when there is none.
    public var company: String
    /// The id of the customer's plan; empty when there is none.
    public var plan: String
    /// The unit's role; empty when there is none.
    public var role: String
    /// The unit's region; empty when there is none.
    public var region: String
    /// Sorted by name, names unique: rules look them up by halves.
    private var sorted: [Value.Field] = []

    /// Creates a context; the attributes may come in any order.
    ///
    /// An attribute that has the name of a field, such as `plan`, is that field unless it is given, too.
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

    /// What rules can ask for beside the fields, sorted by name.
    ///
    /// They can be added in any order; of several with one name the last counts. One that has the name of
    /// a field, such as `plan`, sets the field.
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
        guard self.sorted.contains(where: { self.field(named: $0.name) != nil }) else { return }
        let all = self.sorted
        self.sorted = []
        for attribute in all where !self.setField(attribute.name, attribute.value) {
            self.sorted.append(attribute)
        }
    }
}

extension EvaluationContext: CustomStringConvertible {
    /// The targeting key, and the fields and attributes that there are.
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
    /// A context of a unit and of what rules can ask for: fields such as `plan`, and attributes.
    ///
    /// Attributes that are `nil` are left out.
    public init(_ targetingKey: String, _ attributes: [String: any ContextValue] = [:]) {
        var fields: [Value.Field] = []
        for (name, value) in attributes where value.contextValue != .null {
            fields.append(Value.Field(name: name, value: value.contextValue))
        }
        self.init(targetingKey: targetingKey, attributes: fields)
    }

    /// Sets the field or attribute that rules call `name`; `nil` takes it away.
    public mutating func set(_ name: String, to value: some ContextValue) {
        let value = value.contextValue
        self[name] = value == .null ? nil : value
    }

    /// The field or attribute that rules call `name`; `nil` when there is none.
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

    /// The context with what `other` says in place of, or beside, what it says itself.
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

    /// The text of a field; `nil` when `name` is none.
    private func field(named name: String) -> String? {
        switch name {
        case Flag.targetingKeyName: self.targetingKey
        case "company": self.company
        case "plan": self.plan
        case "role": self.role
        case "region": self.region
        default: nil
        }
    }

    /// Sets a field to a text, or to the text of a number or Boolean; whether `name` is a field's and
    /// `value` can be one.
    private mutating func setField(_ name: String, _ value: Value) -> Bool {
        let text: String
        switch value {
        case .null: text = ""
        case .string, .bool, .number: text = value.description
        case .array, .object: return false
        }
        switch name {
        case Flag.targetingKeyName: self.targetingKey = text
        case "company": self.company = text
        case "plan": self.plan = text
        case "role": self.role = text
        case "region": self.region = text
        default: return false
        }
        return true
    }
}
