import BanderaClient
import BanderaTesting
import Flags
import Synchronization
import Testing

/// Contexts that calls do not name; one test, because one of them is the whole program's.
@Suite("Contexts around a call", .serialized) struct SurroundingContextTests {
    @Test func theNearestSaysWhatCounts() async {
        let flags = InMemoryFlags(contextDefaults: EvaluationContext("", ["region": "MX"]))
        flags.set("search", to: true, for: .user("ana").and(.region("MX")))
        func seen(_ context: EvaluationContext = .unsaid) -> EvaluationContext? {
            _ = flags.isEnabled("search", context: context)
            return flags.evaluations.last?.context
        }
        #expect(seen()?.region == "MX" && !flags.isEnabled("search"))
        await EvaluationContext.withCurrent(EvaluationContext("ana", ["region": "CO"])) {
            #expect(
                seen() == EvaluationContext("ana", ["region": "MX"]),
                "the client over the task"
            )
            #expect(flags.isEnabled("search"))
            async let child = seen()
            #expect(await child?.targetingKey == "ana")
            EvaluationContext.withCurrent(EvaluationContext("luis")) {
                #expect(seen()?.targetingKey == "luis")
            }
            #expect(seen(EvaluationContext("eva"))?.targetingKey == "eva")
            flags.track("checkout", value: 49.9, data: ["currency": "MXN"])
        }
        #expect(
            flags.namedEvents == [
                TrackedEvent(
                    "checkout",
                    value: 49.9,
                    data: ["currency": "MXN"],
                    context: EvaluationContext("ana", ["region": "MX"])
                )
            ]
        )
        EvaluationContext.global = EvaluationContext("", ["version": "1.2", "region": "AR"])
        defer { EvaluationContext.global = nil }
        #expect(seen() == EvaluationContext("", ["version": "1.2", "region": "MX"]))
    }

    /// A hook's context adds to the call's.
    private final class Hints: EvaluationHook {
        let seen = Mutex<[String: Value]>([:])

        func before(_ call: HookContext) -> EvaluationContext? {
            self.seen.withLock { $0 = call.hints }
            return EvaluationContext("", ["version": "1.2"])
        }
    }

    @Test func aHookAddsToTheContext() {
        let hook = Hints()
        let flags = InMemoryFlags(hooks: [hook])
        flags.set("search", to: true)
        let context = EvaluationContext("ana", ["plan": "PREMIUM"])
        let details = flags.boolDetails(
            "search",
            default: false,
            context: context,
            hints: ["span": "s1"]
        )
        #expect(details.value)
        #expect(
            flags.evaluations.last?.context
                == EvaluationContext(
                    "ana",
                    ["plan": "PREMIUM", "version": "1.2"]
                )
        )
        #expect(hook.seen.withLock { $0 } == ["span": "s1"])
    }
}
