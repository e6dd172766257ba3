import Flags
import Testing

@Suite("Evaluation contexts")
struct EvaluationContextTests {
    private let ruleset: Ruleset

    init() throws {
        let definition = try FlagDefinition(
            key: "zones",
            enabled: true,
            status: .active,
            rollout: .none,
            targeting: Targeting(rules: [
                Rule(
                    id: "zone",
                    clauses: [Clause(attribute: "beta", .isIn, [true])],
                    serve: .variation("on")
                ),
                Rule(
                    id: "plan",
                    clauses: [Clause(attribute: "plan", .isIn, ["PREMIUM"])],
                    serve: .variation("on")
                ),
            ])
        ).validated()
        let time = Timestamp(milliseconds: 0)
        let flag = Flag(creating: definition, time: time, actor: "test", revision: Revision(1))
        self.ruleset = Ruleset(environment: "acme/production", flags: [flag])
    }

    private func isOn(_ context: EvaluationContext) -> Bool {
        self.ruleset.bool("zones", context, default: false, now: Timestamp(milliseconds: 1)).value
    }

    @Test("Attributes that are added in any order are found by rules")
    func addedAttributes() {
        var context = EvaluationContext("ana", ["zone": "z", "age": 30])
        #expect(!self.isOn(context))
        context.attributes.append(Value.Field(name: "beta", value: true))
        #expect(self.isOn(context))
        #expect(context.attributes.map(\.name) == ["age", "beta", "zone"])
        context.attributes.insert(Value.Field(name: "zoo", value: 1), at: 0)
        #expect(self.isOn(context))
    }

    @Test("Of attributes with one name the last counts")
    func repeatedNames() {
        let fields = [
            Value.Field(name: "beta", value: true), Value.Field(name: "age", value: 1),
            Value.Field(name: "beta", value: false),
        ]
        #expect(!self.isOn(EvaluationContext(targetingKey: "ana", attributes: fields)))
        #expect(self.isOn(EvaluationContext(targetingKey: "ana", attributes: fields.reversed())))
        #expect(EvaluationContext(targetingKey: "ana", attributes: fields).attributes.count == 2)
    }

    @Test("A subscript reads, sets and removes fields and attributes")
    func subscripts() {
        var context = EvaluationContext("ana")
        context["plan"] = "PREMIUM"
        context["beta"] = true
        #expect(context.plan == "PREMIUM" && context["plan"] == "PREMIUM")
        #expect(context["beta"] == true && context["targetingKey"] == "ana")
        context["beta"] = nil
        context["plan"] = nil
        #expect(context == EvaluationContext(targetingKey: "ana"))
        #expect(context["plan"] == nil && context["beta"] == nil)
    }

    @Test("An attribute with the name of a field is the field")
    func fieldsAmongAttributes() {
        let context = EvaluationContext("ana", ["company": 42, "plan": "PREMIUM", "vip": true])
        #expect(context.company == "42" && context.plan == "PREMIUM")
        #expect(context.attributes == [Value.Field(name: "vip", value: true)])
        #expect(self.isOn(context))
        let given = EvaluationContext(
            targetingKey: "ana",
            plan: "FREE",
            attributes: [Value.Field(name: "plan", value: "PREMIUM")]
        )
        #expect(given.plan == "FREE" && given.attributes.isEmpty)
    }

    @Test("Merging keeps what the other context does not say")
    func merging() {
        let base = EvaluationContext("ana", ["plan": "PREMIUM", "beta": false, "age": 30])
        let merged = base.merging(EvaluationContext("", ["region": "MX", "beta": true]))
        #expect(
            merged
                == EvaluationContext(
                    "ana",
                    ["plan": "PREMIUM", "region": "MX", "beta": true, "age": 30]
                )
        )
    }

    @Test("Values are written as literals and print as JSON")
    func literals() {
        let value: Value = ["name": "Peñalosa", "seats": [1, 2.5, true]]
        #expect(value.description == #"{"name":"Peñalosa","seats":[1,2.5,true]}"#)
        #expect(
            value
                == Value.makeObject([
                    Value.Field(
                        name: "seats",
                        value: .array([.number(1), .number(2.5), .bool(true)])
                    ),
                    Value.Field(name: "name", value: .string("Peñalosa")),
                ])
        )
        #expect("\(Value.string("dark"))" == "dark")
        let context = EvaluationContext("ana", ["plan": "PREMIUM", "seats": 40])
        #expect("\(context)" == "'ana' [plan: PREMIUM, seats: 40]")
        let environment: EnvironmentID = "acme/production"
        #expect(environment == EnvironmentID(organization: "acme", environment: "production"))
    }
}
