import BanderaClient
import Flags
import Testing

struct SentryFlagsHookTests {
    private let hook = SentryFlagsHook()

    private func evaluate(_ name: String, _ value: Value) {
        let key = FlagKey(name)
        self.hook.finally(
            HookContext(flagKey: key, defaultValue: value, context: EvaluationContext("ana")),
            EvaluationDetails(
                value: value,
                variant: nil,
                reason: .default,
                errorCode: nil,
                flagKey: key,
                revision: .zero
            )
        )
    }

    @Test func keepsTheLatestHundredBooleanFlags() {
        for number in Array(0..<100) + [0, 100] { self.evaluate("f\(number)", true) }
        self.evaluate("color", "red")
        let kept = (Array(2..<100) + [0, 100]).map { number -> Value in
            ["flag": .string("f\(number)"), "result": true]
        }
        #expect(self.hook.flags == ["values": .array(kept)])
    }

    @Test func aScopeHasOnlyItsOwnResults() async {
        self.evaluate("outer", true)
        await self.hook.withScope {
            await Task { self.evaluate("inner", false) }.value
            #expect(self.hook.flags.json == #"{"values":[{"flag":"inner","result":false}]}"#)
        }
        #expect(self.hook.flags == ["values": [["flag": "outer", "result": true]]])
    }
}
